/**
 * Chooses the Node that runs the engine. The official Electron includes a suitable Node. The older Electron that is
 * used for development does not, so another Node is used there: the one in the packaged app, or in `node_modules`.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { canRunEngine, withoutNodeSwitches } from '../setup/environment.mjs'
import { broughtAlong } from '../setup/places.mjs'

export interface Runtime {
  execPath: string
  env: NodeJS.ProcessEnv
}

/**
 * @param env the shell's environment; FAULTLINE_NODE_PATH names a Node to use
 * @param ownNode version of the Node inside this Electron, e.g. "24.11.0"
 * @param ownExecPath the Electron binary
 * @param appRoot folder that holds the app's package.json
 * @returns null when no suitable Node was found
 */
export function engineRuntime(
  env: NodeJS.ProcessEnv,
  ownNode: string,
  ownExecPath: string,
  appRoot: string,
): Runtime | null {
  const plainEnv = withoutNodeSwitches(env)
  if (env.FAULTLINE_NODE_PATH) return { execPath: env.FAULTLINE_NODE_PATH, env: plainEnv }
  if (canRunEngine(ownNode)) return { execPath: ownExecPath, env: { ...plainEnv, ELECTRON_RUN_AS_NODE: '1' } }
  const developmentNode = join(
    appRoot,
    'node_modules',
    'node',
    'bin',
    process.platform === 'win32' ? 'node.exe' : 'node',
  )
  const otherNode = broughtAlong('node') ?? (existsSync(developmentNode) ? developmentNode : null)
  return otherNode === null ? null : { execPath: otherNode, env: plainEnv }
}
