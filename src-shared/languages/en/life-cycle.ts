/** How processes stop, start and survive: the metrics, and the check-up's experiments and sentences about that. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

export const lifeCycle = {
  metrics: {
    failures: 'requests that failed or timed out; a late answer is no failure',
    exits: 'processes that exited or closed their port by themselves, and that no restart policy started again',
    finalExits: 'those of them that stayed down',
    dropped: 'failed requests that a service was working on at SIGTERM, or answered with 500 until it exited',
    killed: 'processes that were killed because they had not exited within their grace period',
    startErrors: 'requests that failed with a 5xx answer of a restarted service, in its first 3 s after it was ready',
    startTime: 'time from the start of a restarted process until it is ready',
    resumed: 'time from the end of a fault until the workers use their links as regularly as before',
    feedsResumed: 'time from the end of a fault until data arrives again on each link that had a feed before it',
  },

  waitsForWorkers: (links: string[]) => `waiting for traffic on ${listed(links)}`,

  experiments: {
    deployment: (service: string) => `${service} is deployed: its replicas restart one by one`,
    restart: (node: string) => `${node} restarts gracefully`,
    startsWithout: (service: string, dependency: string) => `${service} starts while ${dependency} is down`,
    losesPower: (service: string) => `${service} loses power`,
    bounces: (service: string) => `${service} crashes and is back at once`,
    frozen: (node: string) => `${node} freezes`,
    slow: (node: string, ms: number) => `Only ${node} answers ${duration(ms)} later`,
    forLong: (experiment: string, ms: number) => `${experiment}, for ${duration(ms)}`,
    killedAtWork: (service: string) => `${service} crashes while it works on a job`,
  },

  noticed: {
    failures: (count: number, error: string | null) =>
      `${plural(count, 'request')} failed${error === null ? '' : `, most often with “${error}”`}.`,
    exited: (node: string, code: number | null, signal: string | null) =>
      `${node} exited${code !== null ? ` with code ${code}` : signal !== null ? ` on ${signal}` : ''}`,
    closedPort: (node: string) => `${node} closed its port`,
    staysDown: (exit: string) => `${exit}, and nothing started it again.`,
    needsSupervisor: (exit: string) =>
      `${exit}. It came back because Faultline started it again, as a supervisor would.`,
    dropped: (nodes: string[], count: number) =>
      `${plural(count, 'request')} that ${listed(nodes)} had accepted failed during the shutdown.`,
    killed: (nodes: string[], ms: number) =>
      `${listed(nodes)} had not exited ${duration(ms)} after being told to stop, and had to be killed.`,
    startErrors: (nodes: string[], count: number) =>
      `${listed(nodes)} counted as ready, but then failed ${plural(count, 'request')} with a 5xx answer.`,
    slowStart: (nodes: string[], ms: number, usualMs: number) =>
      `${listed(nodes)} took ${duration(ms)} to be ready, instead of ${duration(usualMs)}.`,
    neverReady: (nodes: string[], ms: number) =>
      `${duration(ms)} after the start, ${listed(nodes)} still didn’t count as ready.`,
    feedStopped: (links: string[], ms: number) =>
      `The feed on ${listed(links)} sent data before the fault, but had not resumed ${duration(ms)} after it.`,
    stuck: (links: string[], ms: number) =>
      `The worker used ${listed(links)} regularly before the fault, but not in the ${duration(ms)} after it.`,
  },
}
