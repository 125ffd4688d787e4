/** Reads the folders of processes in /proc (proc(5)), also those of the unprivileged user. */
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { type User, USER_NAME } from '../platform'

export const allPids = (): number[] => readdirSync('/proc').map(Number).filter(Number.isInteger)

/** Returns the text of a file that everybody may read; null if the process has ended. */
export function procFile(pid: number, name: string): string | null {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ESRCH') return null // ESRCH: it ended between open and read
    throw error
  }
}

/** These return null if the process has ended, or belongs to another user. */
export const privateFile = (pid: number, name: string): string | null =>
  asOwnerOf(pid, () => readFileSync(`/proc/${pid}/${name}`, 'utf8'))
export const privateLink = (pid: number, name: string): string | null =>
  asOwnerOf(pid, () => readlinkSync(`/proc/${pid}/${name}`))
export const privateFolder = (pid: number, name: string): string[] | null =>
  asOwnerOf(pid, () => readdirSync(`/proc/${pid}/${name}`))

/** the ids of `nobody` on nearly all Linux systems */
const USUAL_ID = 65_534
let known: User | undefined

/** Returns null unless this process runs as root. */
export function unprivilegedUser(): User | null {
  if (process.getuid!() !== 0) return null
  if (known) return known
  const accounts = existsSync('/etc/passwd') ? readFileSync('/etc/passwd', 'utf8').split('\n') : []
  const [, , uid = USUAL_ID, gid = USUAL_ID] = accounts.find((row) => row.startsWith(`${USER_NAME}:`))?.split(':') ?? []
  return (known = { uid: Number(uid), gid: Number(gid) })
}

/**
 * In a container, root usually lacks CAP_SYS_PTRACE, and then has to read the processes that it has started as `nobody`
 * with the rights of that user.
 */
function asOwnerOf<T>(pid: number, read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    const user = (error as NodeJS.ErrnoException).code === 'EACCES' ? unprivilegedUser() : null
    if (!user || !procFile(pid, 'status')?.includes(`\nUid:\t${user.uid}\t`)) return null
    const gid = process.getegid!()
    try {
      process.setegid!(user.gid)
      process.seteuid!(user.uid)
      return read()
    } catch {
      return null // it has ended meanwhile
    } finally {
      process.seteuid!(0)
      process.setegid!(gid)
    }
  }
}
