/** `faultline record`: drafts requests from what a user or a test sends. */
import { grammar } from './grammar'

const requests = (count: number): string => (count === 1 ? '1 request' : `${count} requests`)

export const recording = {
  verb: {
    summary: 'start your system, and draft its requests from what you click or test',
    argument:
      'the description that gets the requests, or a compose file, beside which a system.yaml gets them; and optionally a command that sends them. It finds the address in BASE_URL, and in place of {url}',
    to: 'record this service, optionally on a fixed port, instead of those that the requests go to. A command gets the first address',
    notes:
      'Without a command, use the application in your browser, then press Enter or Ctrl-C. `faultline handbook drafts` explains what is kept. Exit codes: 0 if requests were added, 99 if none were, or if the system or the command failed.',
  },
  address: (service: string, url: string) => `Recording ${service} at ${url}`,
  pressEnter: 'Use your application there as its users do. Press Enter when you have finished.',
  interruptIt: 'Use your application there as its users do. Press Ctrl-C when you have finished.',
  commandFailed: (program: string, how: string) => `${program} failed (${how}), so some requests may be missing.`,
  added: (count: number, names: string[], file: string) =>
    `Recorded ${requests(count)}, and added ${names.length} to ${file}: ${grammar.series(names)}.`,
  nothing:
    'No request arrived, so nothing was added. Send them to the address above; a test command finds it in BASE_URL.',
  noneUsable: (count: number) => `Recorded ${requests(count)}, but none could be added.`,
  copied: (problem: string) => `This is a copy, because the description could not be changed: ${problem}`,
  wouldBreak: (line: number, problem: string) => `with the requests, line ${line} would have an error: ${problem}`,
  notFound: (program: string) => `The program ${program} was not found.`,
  separateWords: 'Write the command after --, without quotes around all of it: faultline record FILE -- npm test',
  full: 'The recording is full. Further requests pass, but are not kept.',
  missed: (count: number) => `Left out ${requests(count)} that came after the recording was full.`,
  noAnswer: (reason: string) => `Faultline got no answer from the service: ${reason}`,
  otherHost: (url: string) => `Faultline records only requests to ${url}.`,
  shipped: (name: string) => `${name} is built in, so no requests can be added to it.`,
  needsServices: 'This description has no service of your own that answers HTTP requests.',
  draftOne: 'Name a compose file, or a description of your services. `faultline new --from FILE` drafts one.',
  unknownService: (service: string, near: string | null) =>
    `${service} is not a service that can be recorded.${near === null ? '' : ` Did you mean ${near}?`}`,
  choose: (services: string[]) => `These can be recorded: ${grammar.series(services)}.`,
  twice: (service: string) => `--to names ${service} twice.`,
  portTaken: (port: number) => `Port ${port} is not available.`,
  otherPort: 'Stop what listens there, or choose another port with --to.',
}
