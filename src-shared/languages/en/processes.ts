/** Child processes, ports, and the answers of nodes to an operator. */

export const processes = {
  noAnswer: (withinMs: number) => `no answer within ${withinMs} ms`,
  tooLong: 'the answer is too long',
  closed: 'the connection was closed without an answer',
  unreadableLog: (logFile: string, reason: string) => `(Can't read the log ${logFile}: ${reason})`,
  tooFewPorts: (free: number, needed: number, first: number, last: number) =>
    `The lab needs ${needed} ports, but only ${free} are free on 127.0.0.1 between ${first} and ${last}.`,
  closePrograms: 'Close other programs that listen on these ports.',
  invalidPortRange: (range: string) => `FAULTLINE_PORTS="${range}" is not a valid range of ports.`,
  portRangeExample: 'Write it like 10000-14999.',
  cannotStart: (name: string, command: string) => `Can't start ${name}: ${command}`,
  cannotExecute: (node: string, program: string) =>
    `Can't start ${node}: the system can't execute ${program}. Check its permissions. If it is a script, its first line has to name an installed interpreter, without a Windows line end.`,
  exited: 'its process exited',
  noAnswerInSeconds: (seconds: number) => `no answer within ${seconds} s`,
  process: (pid: number) => `process ${pid}`,
  leftDaemon: (node: string, programs: readonly string[]) =>
    `The command of ${node} exited with code 0 and left ${programs.join(', ')} running in the background, so Faultline ends ${node}. The command has to stay in the foreground: remove a final \`&\`, or turn off the daemon mode (nginx: \`daemon off;\`, Redis: \`--daemonize no\`).`,

  operator: {
    answeredStatus: (node: string, status: number) => `${node} answered ${status}`,
    noAnswer: (node: string, reason: string) => `${node} did not answer: ${reason}`,
    answered: (node: string, status: number, reason: string) => `${node} answered ${status}: ${reason}`,
    setFailpoint: (kind: string) => `setting the failpoint ${kind}`,
    clearFailpoint: 'clearing a failpoint',
  },

  load: {
    noGroup: (group: string) => `there is no client group ${group}`,
    notStarted: 'the load has not started',
  },
  exitCode: (code: number | null) => `exit code ${code}`,
}
