/** What Faultline asks of an operating system. `linux` and `macos` implement it, and `index.ts` chooses one. */

export type Platform = Processes & Sockets & Machine

export interface Processes {
  /** Leaves out the processes that have ended, and zombies. */
  statesOf(pids: readonly number[]): Map<number, OsProcessState>
  /** Leaves out the processes that have ended. It is cheap enough for every sample, but may be a moment old. */
  usageOf(pids: readonly number[]): Map<number, Usage>
  variableOf: ProcessTable['variableOf']
  /** Returns the program and the arguments of a process, joined by spaces; null if it has ended. */
  commandOf(pid: number): string | null
  /**
   * Lists the processes, at least those of this user.
   * @param isSettled whether the caller needs neither the variables nor the folder of a process
   */
  table(isSettled?: (pid: number) => boolean): ProcessTable
  /** The same for callers that carry connections or measure: other work goes on while they wait. */
  tableSoon(isSettled?: (pid: number) => boolean): Promise<ProcessTable>
  /** Returns the user that runs the programs which refuse root; null = they run as this process does. */
  unprivilegedUser(): User | null
  /** Returns whether processes can get a mark. */
  canMark(): boolean
  /**
   * Returns a command that runs this one, with the same pid and with a mark that all its descendants inherit. They keep
   * it even if they leave their parent and overwrite their environment. Without `canMark`, it is the same command.
   * @param mark a decimal number below 2^63
   */
  marked(mark: string, command: Command): Command
  /** Returns whether a command from `marked` has exited because the system could not execute its program. */
  wasNotExecuted(program: string, exitCode: number | null, readOutput: () => string): boolean
}

type Command = readonly [program: string, ...args: string[]]

export interface ProcessTable {
  pids: number[]
  stateOf(pid: number): OsProcessState | null
  /**
   * Reads a variable from the environment with which a process was started. Its value is null if it is not set.
   * @returns null if that is unknown: the process belongs to another user, was just spawned, has ended, or has
   *   overwritten its environment, as Redis does
   */
  variableOf(pid: number, name: string): { value: string | null } | null
  /** Returns the working directory of a process without a terminal, with links resolved; null = unknown. */
  folderOf(pid: number): string | null
  /** Returns the mark that a process has got from `marked`, or has inherited; null = it has none. */
  markOf(pid: number): string | null
}

export interface OsProcessState {
  /** the name of its program, of which at least the first `NAME_CHARS` characters are kept */
  name: string
  /** stopped by a signal */
  isStopped: boolean
  /** only for comparison */
  startTime: string
  parent: number
  /** the pid that began its session; on macOS, its process group */
  session: number
  hasTerminal: boolean
}

export const NAME_CHARS = 15

export interface Usage {
  cpuMs: number
  rssBytes: number
}

export interface User {
  uid: number
  gid: number
}

/** the name of the unprivileged user */
export const USER_NAME = 'nobody'

export interface Sockets {
  /** Returns the sockets of these processes. Of TCP, only those that listen or are connected. */
  socketsOf(pids: readonly number[], protocol: SocketProtocol): Promise<OpenSocket[]>
  /** Returns whether a process listens on a TCP port. */
  isListening(pid: number, port: number): Promise<boolean>
  /** Returns whether any process listens on a TCP port. Null if that can't be found out cheaply. */
  hasListener(port: number): Promise<boolean | null>
  /** Returns the processes that listen on these TCP ports, as far as this user may look at them. */
  listenersOn(ports: readonly number[]): Promise<Pick<OpenSocket, 'pid' | 'port'>[]>
  /**
   * Returns the process at the other end of each local connection; null = it is none of the candidates, or gone.
   * @param candidates groups of pids, the likeliest first. A group is requested only while an owner is missing
   */
  dialersOf(ends: readonly Accepted[], candidates: AsyncIterable<readonly number[]>): Promise<(number | null)[]>
  /**
   * Returns the TCP sockets of all users that have sent a SYN, and have got no reply.
   * @param container absent = those of this computer
   * @returns null if that can't be found out cheaply, or the container doesn't run on this kernel
   */
  connectingSockets(container?: ContainerProcess): Promise<SocketRow[] | null>
}

/** A container and its first process, as its engine reports them. In a virtual machine, the pid is not one of this computer. */
export interface ContainerProcess {
  id: string
  pid: number
}

export type SocketProtocol = 'tcp' | 'udp'

export interface OpenSocket {
  pid: number
  /** IPv4, or IPv6 in brackets. A socket on all addresses has `*`, `0.0.0.0` or `[::]` */
  address: string
  port: number
  remoteAddress: string
  /** 0 = it listens, or is not connected */
  remotePort: number
}

export type SocketRow = Omit<OpenSocket, 'pid'> & { inode: string }

/** this process's end of a connection, such as a `net.Socket` */
export interface Accepted {
  localPort?: number | undefined
  remotePort?: number | undefined
}

export interface Machine {
  /** Returns an id that changes each time the computer starts. */
  bootId(): string
  /** Returns a total of the time asleep that the monotonic clock has counted. Only its changes have a meaning. */
  countedSleepMs(): number
  /** Returns the memory that new processes can get without swapping. */
  availableBytes(): number
  /** Returns the first port that the kernel can assign to an outgoing connection; null = unknown. */
  ephemeralStart(): number | null
  /** Returns the System V shared memory that no process has attached. */
  unusedSharedMemory(): { id: string; creator: number }[]
  /** Returns the paths on which a file system, a folder or a file is mounted. On macOS it is empty. */
  mountPoints(): string[]
  /** whether a port whose queue is full is known to ignore new connections, so that they hang */
  canHangConnections: boolean
  /** whether a listener on 127.0.0.1 can take over a port on which another program listens on all addresses */
  canShadowListeners: boolean
}
