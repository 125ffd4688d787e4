/** Faults that no request has met, and links that no request uses. */
import { listed } from './grammar'

export const exercise = {
  state: 'not exercised',
  remark: '(not exercised)',
  /** @param why a reason, which begins with the state because it also stands alone in tables and `--json` */
  ofFault: (fault: string, why: string) => `${fault} was not exercised: ${why.replace(/^Not exercised: /, '')}`,
  noCallTo: (nodes: readonly string[]) =>
    `Not exercised: no call to ${listed(nodes)} was seen just before the fault or during it`,
  noRequestTo: (service: string) => `Not exercised: no request was seen to lead to ${service}, and none shows its work`,
  workUnchecked: (worker: string, links: readonly string[]) =>
    `Not exercised: no request was seen to notice it. ${worker} sent data on ${listed(links)} during the run, but that doesn’t show whether its jobs got done`,
  onlyBackground: (link: string) =>
    `Not exercised: no call on ${link} was seen to come from a request. Health checks and calls at fixed intervals don’t count`,
  notFelt:
    'clients saw no effect, and Faultline sees no calls between services that run elsewhere; if you know that calls met it, list the faults in a journal of your own',
  nextIfUsed:
    'The fault found nothing to act on. If the system is meant to behave so, remove the fault. Otherwise, change it and run the plan again.',
  next: 'Add a request that uses what the fault breaks, or remove the fault. For a worker, declare a check of its work, and name it under by. Then run the plan again.',
}
