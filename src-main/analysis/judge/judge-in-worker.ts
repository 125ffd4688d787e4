/** Judges a run in a thread of its own. It can take a minute of CPU time, which would block the engine's event loop. */
import { unpacked } from '@shared/languages/text'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import { builtFile } from '@shared/built-file'
import type { Plan } from '@shared/plan/plan'
import type { ReportModel } from '@shared/run/report'

/**
 * The thread's input. The thread reads the records itself, because copying those of a long run takes time and memory.
 */
export interface JudgeJob {
  /** path of the database with the run */
  database: string
  run: string
  plan: Plan
  budgetMs?: number
}

export interface JudgeInWorkerOptions {
  /** time limit of the linearizability search; 60 s by default */
  budgetMs?: number
  /** the built worker file; by default the one next to this built file */
  entry?: URL
  /** ends the thread; the promise is then rejected */
  signal?: AbortSignal
}

/** Identifies the judge of this version: its file contains the hashes of all its chunks. */
export const rulesOfToday = (entry = builtFile('judge')): string =>
  createHash('sha256').update(readFileSync(entry)).digest('hex').slice(0, 16)

/**
 * A thread that judges one run. It loads its code at once, and uses no processor time until it gets the run.
 *
 * `judge` rejects when the judge fails. That is a bug; the records are unchanged, and the run can be judged again.
 */
export class JudgeThread {
  private readonly worker: Worker
  private readonly result: Promise<ReportModel>

  /** @param entry the built worker file; by default the one next to this built file */
  constructor(entry = builtFile('judge')) {
    const worker = new Worker(entry, { env: { ...process.env, FAULTLINE_LANG: 'en' } }) // reports are stored in English
    this.worker = worker
    this.result = new Promise((resolve, reject) => {
      worker.once('message', (model: ReportModel) => resolve({ ...unpacked(model), rules: rulesOfToday(entry) }))
      worker.once('error', reject)
      worker.once('exit', (code) =>
        reject(new Error(`judge: the worker thread ended with code ${code} before it sent a result`)),
      )
    })
    this.result.catch(() => undefined) // `judge` passes it on; a thread that is ended unused has no result
  }

  judge(recorded: Pick<JudgeJob, 'database' | 'run'>, plan: Plan, budgetMs?: number): Promise<ReportModel> {
    const job: JudgeJob = { ...recorded, plan, ...(budgetMs !== undefined && { budgetMs }) }
    this.worker.postMessage(job)
    return this.result
  }

  end(): void {
    void this.worker.terminate()
  }
}

/** Judges a run in a new thread. */
export function judgeInWorker(
  recorded: Pick<JudgeJob, 'database' | 'run'>,
  plan: Plan,
  { budgetMs, entry, signal }: JudgeInWorkerOptions = {},
): Promise<ReportModel> {
  const thread = new JudgeThread(entry)
  signal?.addEventListener('abort', () => thread.end(), { once: true })
  return thread.judge(recorded, plan, budgetMs)
}
