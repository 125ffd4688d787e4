/** The clean-up after an engine that was killed, and the lock that lets one run measure at a time. */
import { plural } from './grammar'

const andOthers = (count: number): string => (count === 0 ? '' : `, and for ${count} more in the queue`)

export const janitor = {
  kinds: {
    'stopped process': 'stopped process',
    process: 'process',
    fault: 'fault',
    folder: 'folder',
    ledger: 'ledger',
    container: 'container',
    network: 'network',
    volume: 'volume',
    image: 'image',
    'container engine': 'container engine',
  },
  unrecorded: 'unrecorded process',
  process: (name: string, pid: number) => `${name} (pid ${pid})`,
  unreadableFolder: (reason: string) =>
    `it can't be read (${reason}). End the remaining processes by hand, then delete the folder`,
  unreadableLines: (lines: number) =>
    `${plural(lines, 'line')} can't be read (another version?). End the remaining processes by hand, then delete the folder`,
  containersStay: (reason: string) =>
    `${reason} The lab’s containers may still exist. Run \`faultline clean\` when the container engine works again`,
  stillRunning: (processes: readonly string[]) => `still running: ${processes.join(', ')}`,
  signalRefused: (signal: string, pid: number, reason: string) => `${signal} to pid ${pid}: ${reason}`,
  survived: (pid: number, ms: number) => `pid ${pid} still exists ${ms} ms after SIGKILL`,
  busy: (pids: readonly number[]) =>
    `Another run is measuring on this computer${pids.length === 0 ? '' : ` (${pids.map((pid) => `process ${pid}`).join(', ')})`}. Two runs at once would distort both results.`,
  wait: 'Wait until it ends, then start again. In a terminal, --wait does that for you.',
  /** @param others those that wait too, and come first */
  waitingFor: (title: string | null, pid: number, others: number) =>
    `Waiting for ${title === null ? `the run of process ${pid}` : `“${title}” (process ${pid})`}${andOthers(others)}.`,
  waitingHere: (others: number) => `Waiting for the measurement in this window${andOthers(others)}.`,
  /** @param minutes 0 = less than one */
  startsIn: (minutes: number) => (minutes === 0 ? 'Starts in less than a minute.' : `Starts in about ${minutes} min.`),
  startsAfter: (minutes: number) => `Expect to wait ${minutes} min or more.`,
  endUnknown: (title: string | null) =>
    `It is not known when ${title === null ? 'the current run' : `“${title}”`} will end.`,
  overdue: (title: string | null) =>
    `${title === null ? 'The current run' : `“${title}”`} is taking longer than expected.`,
  leftQueue: 'Canceled while waiting. Nothing was measured.',
  foreignFolder: (folder: string) => `${folder} belongs to another user.`,
  setRuntimeFolder: 'Set XDG_RUNTIME_DIR to a folder of your own.',
}
