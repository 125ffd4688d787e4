/** What each service did after a fault began. Times are since load start, and already formatted. */
import { listed, plural } from './grammar'

const atMost = (usual: number): string => (usual === 0 ? 'none' : `at most ${usual.toLocaleString('en')}`)

export const serviceFacts = {
  title: 'What the services did',
  after: (faults: readonly string[], time: string) => `After ${listed(faults)} (from ${time})`,
  withoutFault: 'Before any fault',
  nothing: 'The records show nothing notable.',
  more: (facts: number) => `${plural(facts, 'further fact')}: see service_facts in report.json.`,
  note: 'These are records, not causes. Times count from load start. The lab doesn’t see attempts to connect while a service is down, or while a fault drops or refuses them; such times don’t count as silence.',
  earlier: 'An earlier version judged this run. Run the plan again to see what each service did.',
  elsewhere: 'This system ran elsewhere, so Faultline has no records of its services.',

  killedByLab: (node: string, time: string, signal: string) => `Faultline ended ${node} at ${time} (${signal}).`,
  stoppedByLab: (node: string, time: string, code: number | null) =>
    `Faultline stopped ${node}, which exited at ${time}${code === null ? '' : ` with code ${code}`}.`,
  killed: (node: string, time: string, signal: string) =>
    `${node} was ended by ${signal} at ${time}, not by Faultline.`,
  exited: (node: string, time: string, code: number | null) =>
    `${node} exited by itself at ${time}${code === null ? '' : ` with code ${code}`}.`,
  closedPort: (node: string, time: string) =>
    `${node} closed its port at ${time}, although its process or container kept running.`,
  back: (time: string) => `It was back at ${time}.`,
  notBack: 'It was not back by the end of the run.',

  /** In these three, `until` null is the end of the run. */
  stoppedCalling: (caller: string, called: string, from: string, until: string | null) =>
    `${caller} stopped calling ${called} at ${from}, and ${until === null ? 'never called it again before the run ended' : `called it again at ${until}`}.`,
  notCalling: (caller: string, called: string, from: string, until: string | null) =>
    `${caller} could have called ${called} again from ${from}, but ${until === null ? 'never did before the run ended' : `did not until ${until}`}.`,
  noCallArrived: (caller: string, called: string, from: string, until: string | null) =>
    `No call of ${caller} reached ${called} from ${from} until ${until ?? 'the end of the run'}. The lab may not have seen its attempts to connect.`,
  sentNothing: (caller: string, called: string, from: string, until: string) =>
    `${caller} sent nothing to ${called} from ${from} until ${until}. The lab can’t read this link, so what followed may have been no call.`,
  waiting: (calls: number) => `${plural(calls, 'earlier call was', 'earlier calls were')} still waiting for an answer.`,
  onlyBackground: 'Its health checks and other periodic calls went on.',
  keptSending: (caller: string, called: string, from: string, until: string | null) =>
    `${caller} kept sending to ${called} without an answer from ${from} until ${until ?? 'the end of the run'}, and opened no new connection.`,

  piledRequests: (service: string, peak: string, time: string, usual: number) =>
    `Requests piled up at ${service}: ${peak} were open at ${time}, against ${atMost(usual)} in the baseline.`,
  piledCalls: (caller: string, called: string, peak: string, time: string, usual: number) =>
    `Calls of ${caller} to ${called} piled up: ${peak} were open at ${time}, against ${atMost(usual)} in the baseline.`,
  piledConnections: (caller: string, called: string, peak: string, time: string, usual: number) =>
    `${caller} opened ${peak} connections to ${called} in the second before ${time}, against ${atMost(usual)} in a second of the baseline.`,

  /** These three are followed by recorded text. */
  answeredUsers: (service: string, count: number, request: string | null, from: string) =>
    `${service} answered ${plural(count, request === null ? 'request' : `${request} request`)} with this error, ${count === 1 ? 'at' : 'from'} ${from}: `,
  answeredCalls: (service: string, caller: string, count: number, route: string | null, from: string) =>
    `${service} answered ${plural(count, 'call')} of ${caller}${route === null ? '' : ` (${route})`} with this status, ${count === 1 ? 'at' : 'from'} ${from}: `,
  logged: (service: string, count: number, isLeast: boolean, from: string) =>
    count === 1
      ? `${service} logged at ${from}: `
      : `${service} logged ${isLeast ? 'at least ' : ''}${plural(count, 'line')} like this, from ${from}: `,
}
