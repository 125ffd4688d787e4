/** Refuses settings that the installed version of a program doesn't have. */
import { execFile } from 'node:child_process'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { locate } from '../nodes/commands'

const ANSWER_WITHIN_MS = 10_000

/**
 * Runs programs, so the description must be trusted. A program that doesn't tell its version passes.
 * @throws FaultlineError `missing` that says how to get a newer one
 */
export async function expectVersions(contexts: readonly PlaceholderContext[]): Promise<void> {
  for (const context of contexts)
    for (const [name, { get, since }] of Object.entries(context.description.programs))
      for (const [setting, needed] of Object.entries(since)) {
        const value = context.settings[setting]!
        if (value === context.description.settings[setting]!.text) continue
        const { program, env } = locate(name, context)
        const found = await versionOf(program, env)
        if (found !== null && found.localeCompare(needed, 'en', { numeric: true }) < 0)
          throw new FaultlineError(
            'missing',
            message.versions.tooOld(setting, value, name, needed, program, found),
            message.grammar.verbatim(get),
          )
      }
}

function versionOf(program: string, env: Record<string, string>): Promise<string | null> {
  const options = { env: { ...process.env, ...env }, timeout: ANSWER_WITHIN_MS, killSignal: 'SIGKILL' } as const
  return new Promise((resolve) =>
    execFile(program, ['--version'], options, (error, stdout, stderr) =>
      resolve(error ? null : (/\d+(\.\d+)+/.exec(stdout + stderr)?.[0] ?? null)),
    ),
  )
}
