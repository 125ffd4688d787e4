/** Lets Docker Compose resolve a project, where it is installed. It gets no engine to talk to, and fetches nothing. */
import { spawnSync } from 'node:child_process'
import { homedir } from 'node:os'
import { join } from 'node:path'
import type { InstalledCompose } from '@shared/system/draft/types'
import type { Variables } from '@shared/system/draft/variables'
import { findOnPath } from '../../../../setup/run.mjs'

const PROGRAMS = [['docker', 'compose'], ['docker-compose']] as const
const WITHIN_MS = 15_000
const PRINTED_BYTES_MAX = 16 * 1024 * 1024
/** A compose file chooses the names of the variables, and these would steer the program itself. */
const STEERING = /^(?:LD_|DYLD_|GCONV_|OTEL_|DOCKER_(?:HOST|CONFIG|CONTEXT|CERT|CLI|TLS)|PATH$|GO[A-Z]+$)/

/** @param folder that of the project */
export const installedCompose = (folder: string): InstalledCompose => ({
  profiles: process.env['COMPOSE_PROFILES'],
  isInstalled: () => printedBy(['version'], folder, {}) !== null, // `docker` may lack the plugin
  config(files, variables) {
    if (Object.keys(variables).some((name) => STEERING.test(name))) return null
    const args = [...files.flatMap((file) => ['--file', file]), 'config', '--format', 'json', '--no-path-resolution']
    return printedBy(args, folder, variables)
  },
})

/** Returns what the first Compose that succeeds has printed. */
function printedBy(args: readonly string[], folder: string, variables: Variables): string | null {
  const env = {
    ...variables,
    DOCKER_CONFIG: process.env['DOCKER_CONFIG'] ?? join(homedir(), '.docker'), // has the plugin
    DOCKER_HOST: 'unix:///dev/null',
    COMPOSE_EXPERIMENTAL_GIT_REMOTE: 'false',
    COMPOSE_EXPERIMENTAL_OCI_REMOTE: 'false',
  }
  for (const [name, ...verb] of PROGRAMS) {
    const program = findOnPath(name)
    if (program === null) continue
    const options = { cwd: folder, env, timeout: WITHIN_MS, maxBuffer: PRINTED_BYTES_MAX }
    const { status, stdout } = spawnSync(program, [...verb, ...args], { ...options, encoding: 'utf8' })
    if (status === 0) return stdout
  }
  return null
}
