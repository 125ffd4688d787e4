/** Described systems at work: their start, trust, `system try`, and client programs. */
import { listed, plural } from './grammar'

export const systems = {
  trial: {
    steps: {
      start: 'start',
      ready: 'ready',
      status: 'status',
      write: 'write',
      read: 'read',
      restart: 'restart',
      links: 'links',
      addresses: 'addresses',
      stop: 'stop',
      secrets: 'secrets',
      running: 'already runs',
      once: 'runs once',
      request: 'request',
      link: 'link',
      check: 'check',
      image: 'images',
      ports: 'ports',
    },
    wrongGroup: (captured: string, written: string) =>
      `The group in client.read.ok captured ${captured}, but ${written} was written. Put the parentheses around the value.`,
    wrongValue: (expected: string) => `The value must be ${expected}.`,
    programReports: "The client program reported this error. The node's log may say more.",
    servesNoReads: (node: string) => `${node} doesn't serve reads, so it is unknown whether it has the value.`,
    unclearRead:
      'This is neither a value nor a refusal. If only the leader serves clients, match this answer in client.elsewhere, or set followLeader in the plan.',
    notCopied: (node: string, writer: string) =>
      `${node} doesn't return the value that ${writer} stored, so a run would report lost writes. Check that the nodes form one cluster. If clients should use only one node, name it in client.node.`,
    stillRunning: (pids: string) => `still running: ${pids}`,
    endByHand: 'End these processes manually.',
    noTerm: (pattern: string) => `status.term ${pattern} does not match this answer, so the term is unknown.`,
    severalLeaders: (nodes: readonly string[]) =>
      `status.leader matches the answers of ${listed(nodes)}. It must match only that of the leader.`,
    noLeader: 'no node leads',
    noLeaderInTime: (limit: string) => `No leader within ${limit}. Compare the answers with status.leader.`,
    notBack: (node: string, cause: string) =>
      `The system did not come back after ${node} was killed and restarted with the same folder, so it won't recover from the fault crash either. ${cause}`,
    outputEnds: (node: string, output: string) => `The output of ${node} ends: ${output}`,
    openPorts: (ports: string) => `other computers can connect to port ${ports}`,
    listenLocally: 'Let the program listen on 127.0.0.1, if it has a setting for that.',
    stopped: 'The trial was stopped.',
    exited: (node: string, process: string, how: string, output: string) =>
      `${process} on ${node} exited (${how}). The output of ${node} ends: ${output}`,
    noAnswer: (reason: string, node: string, output: string) =>
      `No answer (${reason}). Does the command pass the port to the program? The output of ${node} ends: ${output}`,
    changePattern: 'Change the pattern so that it matches this answer, or change the request.',
  },
  noCommand: (node: string) => `The description has no command for ${node}.`,
  addCommand: 'Add it to `run`, or use the nodes that the description names.',

  node: {
    processStarted: (process: string, node: string) => `${process} on ${node} was started again.`,
    processExited: (process: string, node: string) =>
      `${process} on ${node} exited; the other processes of ${node} keep running.`,
    noStatus: (node: string) => `${node} has no status to ask for. Its log may tell more.`,
    notListening: (ports: string) => `nothing listens on port ${ports}`,
    unmet: (request: string, pattern: string, answer: string) =>
      `the answer to ${request} should match ${pattern}, but was: ${answer}`,
    notKilled: (process: string, node: string) => `${process} on ${node} did not exit after SIGKILL`,
  },
  untrusted: (reference: string) => `The commands of ${reference} have not been accepted yet, or the file has changed.`,
  howToTrust: (reference: string) => `Run \`faultline system try ${reference}\` to review and accept them.`,
  didYouMean: (word: string) => `Did you mean ${word}?`,
  noSuchSetting: (name: string) => `${name}: the system has no such setting.`,
  settingsAre: (names: readonly string[]) =>
    names.length === 0 ? 'It has no settings.' : `Its settings are: ${names.join(', ')}.`,
  sentence: (text: string) => `${text}.`,
  changedMeanwhile: (file: string) => `${file} has changed since you reviewed it.`,
  reviewAgain: 'Review its commands again.',
  notInPath: (system: string, program: string) => `${system} needs the program ${program}, which is not in PATH.`,
  notAtPath: (system: string, program: string, path: string) =>
    `${system} needs the program ${program}, which is not at ${path}.`,
  install: 'Install it, or write its path in the description.',
  tooLong: 'A text in the description is longer than 16 MiB once its placeholders are filled in.',

  disclosure: {
    otherChoices: (choices: string) => `a plan can also choose ${choices}`,
    runsInstead: (replacement: string, program: string) => `${replacement} runs instead of ${program}`,
    replaces: (program: string) => `a replacement for ${program}, which is not installed`,
    notInstalled: 'not installed',
    neitherInstalled: (replacement: string) => `not installed, nor is its replacement ${replacement}`,
    ifMissing: (replacement: string) => `where it is missing, ${replacement} runs instead`,
  },

  leaks: {
    direct: (from: string, port: number, to: string, more: number) =>
      `${from} is connected to port ${port} of ${to} without a proxy${more === 0 ? '' : `, like ${plural(more, 'other connection')}`}`,
    udp: (ports: readonly string[], more: number) =>
      `Nodes listen for UDP: ${ports.join(', ')}${more === 0 ? '' : `, and ${more} more`}`,
    usePublicAddress: (from: string, port: string, to: string) =>
      `Faults on links can't reach this traffic. The description gives ${from} the address \${${port}} of ${to}: write \${${port}.public} there.`,
    advertisePublicAddress: (from: string, port: string) =>
      `Faults on links can't reach this traffic. ${from} learned the address while running, so set the address that the program advertises to \${${port}.public}. ZooKeeper has no such setting: write the host 0.0.0.0 in each node's own server line, which also opens these ports to other computers. If a program allows neither, there is no remedy, and only faults on processes and load are valid.`,
    onPort: (process: string, port: number) => `${process} on port ${port}`,
    avoidUdp: "Faults on links can't reach UDP. Switch it off in the system's settings, or let it use TCP.",
    process: (node: string, program: string, pid: number) => `${node} (${program}, process ${pid})`,
  },

  program: {
    cannotStart: (reason: string) => `The client program can't start: ${reason}`,
    ended: (how: string) => `The client program ended (${how})`,
    hangs: (isFirst: boolean, seconds: number, withinMs: number) =>
      `The client program has not answered ${isFirst ? 'its first' : 'a'} request for ${seconds} s, although withinMs was ${withinMs}`,
    withOutput: (problem: string, output: string) =>
      `${problem}${problem.endsWith('?') ? '' : '.'} Its output ends: ${output}`,
    unknownOutcome: (outcomes: readonly string[], near: string | null) =>
      `whose outcome is none of ${outcomes.join(', ')}${near ? `. Did it mean ${near}?` : ''}`,
    longLine: 'The client program wrote a line that is longer than 16 MiB',
    wrote: (line: string, problem: string) => `The client program wrote ${line}, ${problem}`,
    notJson:
      'which is not an answer in JSON. Standard output is only for answers: write everything else to standard error',
    noRequest: 'but there was no request',
    noId: 'which has no id. With several requests at once, an answer repeats the id of its request',
    unknownId: (id: string) => `but no request with the id ${id} waits for an answer`,
    noValue: 'but the answer to a read needs a value: the text that was read, or null for an absent key',
  },
}
