/**
 * The processes of macOS, from `ps`. Each call takes milliseconds, so one call serves many processes.
 *
 * The options were checked in Apple's adv_cmds. ps/ps.c: `-p`, `-U` (which includes processes without a terminal), `-E`,
 * `-ww`, and exit code 1 if nothing is found. ps/keyword.c has the keywords of `-o`, and ps/print.c their formats.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { Processes, OsProcessState, ProcessTable, Usage } from '../platform'
import { search, searchSoon, type Tool } from '../tools'
import { foldersIn, foldersQuery } from './lsof'

type IsSettled = (pid: number) => boolean

export const macosProcesses: Processes = {
  statesOf: (pids) => statesIn(about(pids, (some) => ps(STATE, '-p', some.join()))),
  usageOf,
  variableOf: (pid, name) => variableIn(rowsIn(about([pid], commandsQuery)).get(pid), name),
  commandOf: (pid) => search(ps('command=', '-p', String(pid))).trim() || null,

  table(isSettled) {
    const { states, asked, withoutTerminal } = listIn(search(listQuery()), isSettled)
    let commands: Map<number, string> | undefined
    let folders: Map<number, string> | undefined
    return tableOf(
      states,
      () => (commands ??= rowsIn(about(asked, commandsQuery))),
      () => (folders ??= foldersIn(about(withoutTerminal, foldersQuery))),
    )
  },

  async tableSoon(isSettled) {
    const { states, asked, withoutTerminal } = listIn(await searchSoon(listQuery()), isSettled)
    const [commands, folders] = await Promise.all([
      aboutSoon(asked, commandsQuery).then(rowsIn),
      aboutSoon(withoutTerminal, foldersQuery).then(foldersIn),
    ])
    return tableOf(
      states,
      () => commands,
      () => folders,
    )
  },

  unprivilegedUser: () => null,
  canMark: () => false,
  marked: (_mark, command) => command,
  wasNotExecuted: () => false,
}

const ps = (keywords: string, ...selection: string[]): Tool => ['ps', '-ww', '-o', keywords, ...selection]

/** `ucomm` can contain spaces, so it is last. `sess` is a kernel address, so `pgid` stands in for the session. */
const STATE = 'pid=,ppid=,pgid=,state=,tty=,lstart=,ucomm='
const listQuery = (): Tool => ps(STATE, '-U', String(process.getuid!()))
const commandsQuery = (pids: readonly number[]): Tool => ps('pid=,command=', '-E', '-p', pids.join())
const usageQuery = (pids: readonly number[]): Tool => ps('pid=,time=,rss=', '-p', pids.join())

/** The tools refuse an empty list of pids. */
const about = (pids: readonly number[], query: (pids: readonly number[]) => Tool): string =>
  pids.length === 0 ? '' : search(query(pids))
const aboutSoon = async (pids: readonly number[], query: (pids: readonly number[]) => Tool): Promise<string> =>
  pids.length === 0 ? '' : searchSoon(query(pids))

/** Returns the rest of each line by the pid at its start. */
const rowsIn = (text: string): Map<number, string> =>
  new Map([...text.matchAll(/^ *(\d+) +(.*)$/gm)].map(([, pid, rest = '']) => [Number(pid), rest]))

/** Reads lines such as `501 1 501 Ss ?? Tue Mar  3 09:15:02 2026 valkey-server`. */
export function statesIn(text: string): Map<number, OsProcessState> {
  const states = new Map<number, OsProcessState>()
  for (const [pid, row] of rowsIn(text)) {
    const [parent, group, letters = '', terminal = '', ...rest] = row.trim().split(/ +/)
    if (letters.startsWith('Z')) continue
    states.set(pid, {
      name: rest.slice(START_WORDS).join(' '),
      isStopped: letters.startsWith('T'),
      startTime: rest.slice(0, START_WORDS).join(' '),
      parent: Number(parent),
      session: Number(group),
      hasTerminal: !terminal.startsWith('?'),
    })
  }
  return states
}

/** weekday, month, day, time and year */
const START_WORDS = 5

/** Also chooses the processes to ask about. `ps` lists itself, which would be a new process each time. */
function listIn(text: string, isSettled: IsSettled = () => false) {
  const states = statesIn(text)
  const asked = [...states].flatMap(([pid, { name }]) => (isSettled(pid) || name === 'ps' ? [] : [pid]))
  return { states, asked, withoutTerminal: asked.filter((pid) => !states.get(pid)!.hasTerminal) }
}

function tableOf(
  states: Map<number, OsProcessState>,
  commands: () => Map<number, string>,
  folders: () => Map<number, string>,
): ProcessTable {
  return {
    pids: [...states.keys()],
    stateOf: (pid) => states.get(pid) ?? null,
    variableOf: (pid, name) => variableIn(commands().get(pid), name),
    folderOf: (pid) => folders().get(pid) ?? null,
    markOf: () => null,
  }
}

/**
 * `ps -E` joins the arguments and then the environment with spaces. So the last match counts, a value ends at its first
 * space, and a variable that is not set looks like an environment that can't be read.
 */
function variableIn(command: string | undefined, name: string): { value: string } | null {
  const entry = command?.split(' ').findLast((word) => word.startsWith(`${name}=`))
  return entry === undefined ? null : { value: entry.slice(name.length + 1) }
}

/** Reads lines such as `501 125:07.31 20480`: minutes and seconds of CPU time, and KiB. */
export function usageIn(text: string): Map<number, Usage> {
  const usage = new Map<number, Usage>()
  for (const [pid, row] of rowsIn(text)) {
    const [time = '', rss] = row.split(/ +/)
    const seconds = time.split(':').reduce((sum, part) => 60 * sum + Number(part), 0)
    usage.set(pid, { cpuMs: Math.round(1000 * seconds), rssBytes: 1024 * Number(rss) })
  }
  return usage
}

const MEASURE_EVERY_MS = 200
/** Each sampler asks at least once a second. */
const WATCHED_FOR_MS = 3_000
/** `usage`: null = it has ended */
const watched = new Map<number, { usage: Usage | null; askedMs: number }>()
let isWatching = false

/** Blocks only for the first answer about a process. Later ones come from `watch`. */
function usageOf(pids: readonly number[]): Map<number, Usage> {
  const unseen = pids.filter((pid) => !watched.has(pid))
  const first = usageIn(about(unseen, usageQuery))
  const found = new Map<number, Usage>()
  for (const pid of pids) {
    const usage = first.get(pid) ?? watched.get(pid)?.usage ?? null
    watched.set(pid, { usage, askedMs: performance.now() })
    if (usage) found.set(pid, usage)
  }
  if (!isWatching) void watch()
  return found
}

/** Measures the processes in the background, for as long as somebody asks about them. */
async function watch(): Promise<void> {
  isWatching = true
  try {
    while (watched.size > 0) {
      await delay(MEASURE_EVERY_MS, null, { ref: false })
      for (const [pid, { askedMs }] of watched) if (performance.now() - askedMs > WATCHED_FOR_MS) watched.delete(pid)
      const pids = [...watched.keys()]
      const usage = usageIn(await aboutSoon(pids, usageQuery))
      for (const pid of pids) watched.get(pid)!.usage = usage.get(pid) ?? null
    }
  } catch {
    watched.clear() // the next caller runs `ps` itself, and gets the error
  } finally {
    isWatching = false
  }
}
