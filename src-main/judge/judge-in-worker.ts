/** Judges a run in a thread of its own. It can take a minute of CPU time, which would block the engine's event loop. */
import { unpacked } from '@shared/languages/text'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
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

/** A long run leaves much garbage, whose collection could disturb the next run. */
const RENEWED_AFTER_MS = 2_000

/**
 * A thread that judges runs, one after the other. It loads its code at once, and uses no processor time between runs.
 *
 * `judge` rejects when the judge fails. That is a bug; the records are unchanged, and the run can be judged again.
 */
export class JudgeThread {
  private readonly rules: string
  private thread: { worker: Worker; failure: Promise<never> }

  /** @param entry the built worker file; by default the one next to this built file */
  constructor(private readonly entry = builtFile('judge')) {
    this.rules = rulesOfToday(entry)
    this.thread = startThread(entry)
  }

  async judge(recorded: Pick<JudgeJob, 'database' | 'run'>, plan: Plan, budgetMs?: number): Promise<ReportModel> {
    const { worker, failure } = this.thread
    const job: JudgeJob = { ...recorded, plan, ...(budgetMs !== undefined && { budgetMs }) }
    const beganMs = performance.now()
    worker.postMessage(job)
    const [model] = (await Promise.race([once(worker, 'message'), failure])) as [ReportModel]
    if (performance.now() - beganMs > RENEWED_AFTER_MS) {
      this.end()
      this.thread = startThread(this.entry)
    }
    return { ...unpacked(model), rules: this.rules }
  }

  end(): void {
    void this.thread.worker.terminate()
  }
}

function startThread(entry: URL): { worker: Worker; failure: Promise<never> } {
  const worker = new Worker(entry, { env: { ...process.env, FAULTLINE_LANG: 'en' } }) // reports are stored in English
  const failure = new Promise<never>((_resolve, reject) => {
    worker.once('error', reject)
    worker.once('exit', (code) =>
      reject(new Error(`judge: the worker thread ended with code ${code} before it sent a result`)),
    )
  })
  failure.catch(() => undefined) // `judge` passes it on; a thread that is ended between runs has not failed
  return { worker, failure }
}

/** Judges a run in a new thread. */
export async function judgeInWorker(
  recorded: Pick<JudgeJob, 'database' | 'run'>,
  plan: Plan,
  { budgetMs, entry, signal }: JudgeInWorkerOptions = {},
): Promise<ReportModel> {
  const thread = new JudgeThread(entry)
  signal?.addEventListener('abort', () => thread.end(), { once: true })
  return thread.judge(recorded, plan, budgetMs).finally(() => thread.end())
}
