/**
 * Entry point of the judge's thread: judges one run, sends the result, and ends. An exception arrives in the parent as
 * `error`.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { openStore } from '../../store/store'
import { judge } from './judge'
import type { JudgeJob } from './judge-in-worker'

if (parentPort === null) throw new Error('judge: this file runs only as a worker thread; call judgeInWorker')
const { database, run, plan, budgetMs } = workerData as JudgeJob
const store = openStore(database)
const model = judge(store.openRecords(run), plan, budgetMs === undefined ? {} : { budgetMs })
store.close()
parentPort.postMessage(model)
