/**
 * Removes the shared memory that a killed PostgreSQL leaves behind. It would stay until the computer restarts. The file
 * `postmaster.pid` names it: the pid of its creator in the first line, its key and id in the seventh.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { MIB, textOrNothing } from '../../files/read'
import { platform } from '../platform'

/** @param nodesDir has a folder for each node, whose processes have ended */
export function removeSharedMemory(nodesDir: string): void {
  if (!existsSync(nodesDir)) return
  for (const node of readdirSync(nodesDir)) {
    const file = join(nodesDir, node, 'data', 'postmaster.pid')
    const lines = existsSync(file) ? textOrNothing(file, MIB).split('\n') : []
    const id = lines[6]?.trim().split(/\s+/)[1]
    if (id === undefined) continue
    const isLeft = platform.unusedSharedMemory().some((one) => one.id === id && one.creator === Number(lines[0]))
    if (isLeft) spawnSync('ipcrm', ['-m', id], { stdio: 'ignore' })
  }
}
