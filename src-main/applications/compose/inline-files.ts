/**
 * Writes the configs and secrets that come from a `content` or a variable into a created container. Compose does that
 * only when it starts a container itself.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { mountTarget } from '@shared/descriptions/compose/mounts'
import type { FileUse, ResolvedFile, ResolvedProject } from '@shared/descriptions/compose/resolved'
import type { Engine } from '../../lab/containers/engine'
import { projectVariables } from '../../lab/containers/project'
import { isInline } from './generated-project'

export type InlineFile = FileUse & ResolvedFile & { target: string }

const READABLE_BY_ALL = 0o444

export const inlineFilesOf = (project: ResolvedProject, key: string): InlineFile[] =>
  (['configs', 'secrets'] as const).flatMap((kind) =>
    (project.services[key]![kind] ?? []).flatMap((use) => {
      const file = project[kind]?.[use.source]
      return isInline(file) ? { ...file, ...use, target: mountTarget(kind, use) } : []
    }),
  )

/**
 * Returns the values of the variables that these files come from.
 *
 * @throws FaultlineError for a variable that is not set
 */
export function variablesFor(
  inline: readonly InlineFile[],
  { files, profiles }: { files: readonly string[]; profiles: readonly string[] },
): Record<string, string | null> {
  const names = [...new Set(inline.flatMap(({ content, environment }) => (content ? [] : (environment ?? []))))]
  if (names.length === 0) return {}
  const values = projectVariables(files, profiles, names)
  const unset = names.find((name) => typeof values[name] !== 'string')
  if (unset !== undefined) throw new FaultlineError('usage', message.labProject.unsetVariable(unset))
  return values
}

export async function writeInlineFiles(
  engine: Engine,
  container: string,
  inline: readonly InlineFile[],
  variables: Record<string, string | null>,
): Promise<void> {
  for (const { target, content, environment = '', uid, gid, mode = READABLE_BY_ALL } of inline) {
    const { packTar } = await import('modern-tar')
    const body = Buffer.from(content || (variables[environment] ?? ''))
    const permissions = typeof mode === 'string' ? Number.parseInt(mode, 8) : mode
    const header = {
      name: target.slice(1),
      size: body.length,
      mode: permissions,
      uid: Number(uid ?? 0),
      gid: Number(gid ?? 0),
    }
    const query = { path: '/', copyUIDGID: Boolean(uid || gid) } // as Compose asks for it
    await engine.call('PUT', `/containers/${container}/archive`, { query, body: await packTar([{ header, body }]) })
  }
}
