/** Faults that no request has met, and links that no request uses. */
import { listed } from './grammar'

export const exercise = {
  state: 'not exercised',
  remark: '(not exercised)',
  ofFault: (fault: string, why: string) => `${fault}: ${why}`,
  noCallTo: (nodes: readonly string[]) =>
    `Not exercised: no call to ${listed(nodes)} was seen just before the fault or during it`,
  noRequestTo: (service: string) =>
    `Not exercised: no request leads to ${service}, so none shows what happened to its work`,
  onlyBackground: (link: string) =>
    `Not exercised: ${link} carried only what its caller sends by itself, such as health checks`,
  next: 'Add a request that uses what the fault breaks, or remove the fault. Then run the plan again.',
}
