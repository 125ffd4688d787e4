/** Finds the line in which the user has written the value of a variable or setting. */
import type { ValuePlace } from '../timeouts/advice'
import type { TimeoutSetting } from '../timeouts/timeouts'
import { startOf, valueAt } from '../yaml/edit'

export interface UserFile {
  file: string
  text: string
}

export interface UserFiles {
  /** the description, then the compose files with the overriding ones first */
  yaml: readonly UserFile[]
  env: readonly UserFile[]
}

type Part = UserFile & { from: number; to: number }

/**
 * Returns null if no line has the value, as when it comes from the shell or a plan, or if several lines could be meant.
 * @param serviceKeys the keys of the service under `services`
 */
export function placeOfValue(
  { kind, name, value }: Pick<TimeoutSetting, 'kind' | 'name' | 'value'>,
  serviceKeys: readonly string[],
  { yaml, env }: UserFiles,
): ValuePlace | null {
  if (kind === 'setting')
    return (
      matches(
        partsAt(yaml.slice(0, 1), ['settings']),
        assignment(name, String.raw`(?:\{[^}\n]*?default:\s*)?`),
        value,
      )[0] ?? null
    )
  const services = partsAt(
    yaml,
    serviceKeys.map((key) => `services.${key}`),
  )
  const own = services.map(({ text, from, to }) => text.slice(from, to)).join('\n')
  const written = matches(services, assignment(name), value)[0]
  if (written) return written
  // Compose fills `${OTHER:-default}` from the file `.env`.
  const other = new RegExp(String.raw`${assignment(name)}\$\{?(\w+)`).exec(own)?.[1]
  const isNamed = ({ file }: UserFile): boolean => own.includes(file.split(/[\\/]/).at(-1)!)
  const isDotEnv = ({ file }: UserFile): boolean => /(^|[\\/])\.env$/.test(file)
  // The anchors that a service uses stand before the services.
  const shared = yaml.map((file): Part => ({ ...file, from: 0, to: startOf(file.text, 'services') ?? 0 }))
  const dotEnv = env.filter(isDotEnv).map(whole)
  const candidates =
    other === undefined
      ? [shared, env.filter(isNamed).map(whole), dotEnv].map((parts) => matches(parts, assignment(name), value))
      : [matches(dotEnv, assignment(other), value), matches(services, assignment(name, String.raw`\$\{\w+:?-`), value)]
  const found = candidates.find((places) => places.length > 0)
  return found?.length === 1 ? found[0]! : null
}

const escaped = (text: string): string => text.replaceAll(/[^\w]/g, String.raw`\$&`)

/** Returns a pattern for what stands before a value, such as `NAME: "` or `NAME=`. */
const assignment = (name: string, inner = ''): string =>
  String.raw`(?<![\w{.-])${escaped(name)}["']?[ \t]*[:=][ \t]*["']?${inner}`

const whole = (file: UserFile): Part => ({ ...file, from: 0, to: file.text.length })

const partsAt = (files: readonly UserFile[], paths: readonly string[]): Part[] =>
  files.flatMap((file) =>
    [...new Set(paths)].flatMap((path) => {
      const from = startOf(file.text, path)
      return from === null ? [] : { ...file, from, to: from + (valueAt(file.text, path)?.length ?? 0) }
    }),
  )

function matches(parts: readonly Part[], before: string, value: string): ValuePlace[] {
  return parts.flatMap(({ file, text, from, to }) =>
    [...text.matchAll(new RegExp(String.raw`(${before})${escaped(value)}(?![\w.])(\}?["']?)`, 'g'))].flatMap(
      (found) => {
        const lines = text.slice(0, found.index).split('\n')
        if (found.index < from || found.index >= to || /(^|\s)#/.test(lines.at(-1)!)) return []
        const opened = found[1]!
        const closers = [...found[2]!].filter((one) => opened.includes(one === '}' ? '${' : one))
        return { file, line: lines.length, before: opened, after: closers.join('') }
      },
    ),
  )
}
