/** Runs the hooks of a running container, as Compose does when it starts or stops one. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Hook } from '@shared/descriptions/compose/resolved'
import type { Container } from './container'

const WITHIN_MS = 10 * 60_000

export type HookTime = 'post_start' | 'pre_stop'

/** @throws FaultlineError at the first that fails */
export async function runHooks(
  container: Container,
  node: string,
  when: HookTime,
  hooks: readonly Hook[],
): Promise<void> {
  for (const { command, user, privileged, working_dir, environment = {} } of hooks) {
    const Env = Object.entries(environment).map(([name, value]) => (value === null ? name : `${name}=${value}`))
    const result = await container.run(command, WITHIN_MS, {
      User: user,
      Privileged: privileged,
      WorkingDir: working_dir,
      Env,
    })
    if (result === null) throw new FaultlineError('usage', message.containerNodes.hookLate(when, node, WITHIN_MS))
    if (result.code !== 0) throw new FaultlineError('usage', message.labProject.hookFailed(when, node, result.code))
  }
}
