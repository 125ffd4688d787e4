/** Requests that are drafted from recorded traffic, such as a HAR file. */
import { listed, plural } from './grammar'

const some = (names: string[], more: number): string => listed(more > 0 ? [...names, `${more} more`] : names)

export const recordings = {
  problems: {
    notJson: (file: string) => `${file} begins like a HAR file, but is not valid JSON. It may have been cut off.`,
    notHar: (file: string, path: string) => `${file} is not a valid HAR file: ${path} is missing or wrong.`,
    noRequests: (file: string) => `${file} has no request that a load can repeat.`,
  },
  leftOut: {
    static: (count: number) => `Left out ${plural(count, 'request')} for static files.`,
    preflights: (count: number) => `Left out ${plural(count, 'CORS preflight')}.`,
    otherHosts: (names: string[], more: number) => `Left out the requests to other hosts: ${some(names, more)}.`,
    failed: (names: string[], more: number) => `Left out requests that did not succeed: ${some(names, more)}.`,
    streams: (names: string[], more: number) => `Left out WebSockets and event streams: ${some(names, more)}.`,
    polling: (names: string[], more: number) =>
      `Left out the polling of socket.io or SockJS, which stands in for a WebSocket: ${some(names, more)}.`,
    uploads: (names: string[], more: number) =>
      `Left out requests whose body is binary, larger than 32 KiB or not recorded: ${some(names, more)}.`,
    laterPages: (names: string[], more: number) => `Left out the later pages of lists: ${some(names, more)}.`,
    noCookies:
      'The file has no cookies and no Authorization header, so the draft assumes that sessions use cookies. If requests are refused, export the HAR with sensitive data.',
    noBodies: (count: number) =>
      `The file lacks the content of ${plural(count, 'answer')}, so ids and tokens in them could not be found.`,
  },
  doubts: {
    fixedPath:
      'No recorded answer has the id in this path, and a run starts with an empty database. Record its creation too, or seed it.',
    fixedField: (name: string) =>
      `No recorded answer has the value of ${name}, and a run starts with an empty database. Record its creation too, or seed it.`,
    needsRows: (name: string) =>
      `\${${name}} comes from a list that no recorded request fills. If that list is empty at the start, seed it.`,
    lost: (placeholder: string) =>
      `${placeholder} stands for a value of the recorded session that no answer has. Record again, starting before the login.`,
    earlierLogin:
      'This request used a session that began before the recording. Record again in a private window, starting before the login.',
    file: 'The file in this form was not copied.',
  },
}
