/**
 * Entry point of the judge's thread: judges each run that it is sent, and sends the result. An exception arrives in the
 * parent as `error`.
 */
import { parentPort } from 'node:worker_threads'
import { openStore } from '../store/store'
import { judge } from './judge'
import type { JudgeJob } from './judge-in-worker'

if (parentPort === null) throw new Error('judge: this file runs only as a worker thread; call judgeInWorker')
const port = parentPort
port.on('message', ({ database, run, plan, budgetMs }: JudgeJob) => {
  const store = openStore(database)
  const model = judge(store.openRecords(run), plan, budgetMs === undefined ? {} : { budgetMs })
  store.close()
  port.postMessage(model)
})
