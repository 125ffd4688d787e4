/** Lets Docker Compose resolve a project, where it is installed. It gets no engine to talk to, and fetches nothing. */
import { FaultlineError } from '@shared/failure'
import type { InstalledCompose } from '@shared/drafts/types'
import type { Variables } from '@shared/descriptions/compose/interpolation'
import { dockerFolder } from '../../lab/containers/address'
import { askCompose, type Compose, findCompose } from '../../lab/containers/compose'

/** A compose file chooses the names of the variables, and these would steer the program itself. */
const STEERING = /^(?:LD_|DYLD_|GCONV_|OTEL_|DOCKER_(?:HOST|CONFIG|CONTEXT|CERT|CLI|TLS)|PATH$|GO[A-Z]+$)/

/** @param folder that of the project */
export const installedCompose = (folder: string): InstalledCompose => ({
  profiles: process.env['COMPOSE_PROFILES'],
  isInstalled: () => composeOrNull() !== null,
  config(files, variables) {
    if (Object.keys(variables).some((name) => STEERING.test(name))) return null
    const args = [...files.flatMap((file) => ['--file', file]), 'config', '--format', 'json', '--no-path-resolution']
    return printedBy(args, folder, variables)
  },
})

function composeOrNull(): Compose | null {
  try {
    return findCompose()
  } catch (error) {
    if (error instanceof FaultlineError) return null
    throw error
  }
}

/** Returns what Compose has printed; null if it is missing or has failed. */
function printedBy(args: readonly string[], folder: string, variables: Variables): string | null {
  const compose = composeOrNull()
  if (compose === null) return null
  const env = { ...variables, DOCKER_CONFIG: dockerFolder() } // that folder has the plugin
  const { status, stdout } = askCompose(compose, args, env, folder)
  return status === 0 ? stdout : null
}
