/** Workers, which listen on no port, and steps, which run once. */
import { listed } from './grammar'
import { duration } from './numbers'

export const workers = {
  description: {
    once: 'true for a step that runs to its end before the services that need it, such as a migration',
    after: 'the steps that must have ended, and the services that must be ready, before this one starts',
    logs: 'a regular expression for the line that the service prints when it is ready',
    notOfStep: (key: string) => `a step runs once and ends, so it can't have ${key}`,
    notOfWorker: (key: string) => `a worker listens on no port, so it can't have ${key}`,
    readyWithoutPort:
      'a worker listens on no port, so it answers no request. Remove ready, or name a line of its output',
    logsOfOthers: "Faultline doesn't see the output of a service that already runs",
    logsTwice: 'ready can wait for only one line of the output',
    noAddress: {
      worker: (name: string) =>
        `${name} is a worker (port: none), so it has no address to call. Name the queue or database that it reads instead`,
      step: (name: string) =>
        `${name} is a step (once: true), so it has no address to call. To wait for it, write after: [${name}]`,
    },
    noRequests: {
      worker: (name: string) =>
        `${name} is a worker (port: none), so it gets no requests. Send the request to the service that creates its jobs`,
      step: (name: string) => `${name} is a step (once: true), so it gets no requests`,
    },
    noServer: 'all services are workers or steps, but requests need one that listens on a port',
    unknownAfter: (value: string, others: readonly string[]) =>
      `${value} is not another service or step${others.length === 0 ? '' : `; there ${others.length === 1 ? 'is' : 'are'} ${listed(others)}`}`,
    cycle: (name: string, chain: readonly string[]) =>
      `${name} would never start: it waits for ${chain.join(', which waits for ')}. A service also waits for all that it calls`,
  },

  ready: {
    noLine: (pattern: string) => `no line of its output matches ${pattern}`,
    justStarted: (ms: number) => `it has not run for ${duration(ms)} yet`,
    ifWorker: 'for a worker, which listens on no port, write port: none',
  },

  step: {
    runsOnceIn: (folder: string) => `runs once at each start of the system, in ${folder}`,
    failed: (name: string, how: string, output: string) =>
      `The step ${name} failed (${how}). Its output ends: ${output}`,
    notEnded: (name: string, ms: number, output: string) =>
      `The step ${name} did not end within ${duration(ms)}. Its output ends: ${output}`,
    allowMore: (name: string) =>
      `Allow more time with readyWithin. If ${name} is meant to keep running, remove once: true.`,
  },

  trial: {
    ended: (ms: number) => `exit code 0 after ${duration(ms)}`,
    readyAsItRuns:
      'This worker counts as ready because it keeps running. To wait until it takes jobs, write ready: { logs: PATTERN }.',
    noLine: (node: string, output: string) =>
      `Correct ready.logs, or allow more time with readyWithin. Check the log level, and that ${node} doesn't buffer its output (for Python, set PYTHONUNBUFFERED=1). Its output ends: ${output}`,
    noPortYet: (ms: number) => `it has run for ${duration(ms)}, and listens on no port`,
    mayBeWorker: (name: string) =>
      `If ${name} is a worker, write port: none. Otherwise the trial waits for it until readyWithin is over.`,
    idleLink: (worker: string) =>
      `${worker} has not used this link since it became ready, so a fault on it may reach nothing`,
    ifJobNeedsIt: (remedy: string) =>
      `If only a job needs this link, add a request that creates such a job. If there is one: ${remedy}`,
    workUnchecked: (worker: string) =>
      `This doesn't show whether ${worker} gets its jobs done. A fault on it counts only if a request notices it.`,
    linkWorker: (name: string) =>
      `If ${name} is a worker, pass it the address of its queue, such as \${queue.url}. Otherwise pass \${${name}} to the service that uses it, or remove it.`,
  },

  firstPlan: (workers: readonly string[]) =>
    `This plan has no fault on ${listed(workers, 'or')}. Add one if a request waits for a worker's jobs, or checks that they got done.`,
}
