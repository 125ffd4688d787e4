/** Turns command lines of a shell into the commands of a description. */
import { quote, split } from 'shlex'
import { isComplete, shellSyntaxIn } from '../texts/command'
import { withoutSecretSettings } from './secrets'
import { type Variables, withVariables } from './variables'

/** Quotes words only where a shell needs it, so that placeholders and options stay readable. */
export const joinWords = (words: readonly string[]): string =>
  words.map((word) => (/^(?:[\w@%+=:,./-]|\$\w|\$\{[\w.:-]*\})+$/.test(word) ? word : quote(word))).join(' ')

/**
 * Separates the variables before the program. A line that needs a shell gets one.
 * @param known the variables of its environment
 */
export function commandFrom(line: string, known: Variables = {}): { run: string; env: Record<string, string> } {
  // Only a short, plain word means the same in every place of a command.
  const words = Object.entries(known).map(([name, value]) => [
    name,
    /^[\w.,/-]{0,100}$/.test(value) ? value : `\${env.${name}}`,
  ])
  const all = { ...Object.fromEntries(words), port: '${port}' }
  const resolved = (text: string): string => withVariables(text, all)
  const env: Record<string, string> = {}
  let rest = line.replace(/\$PORT\b|\$\{PORT(?::?-\d+)?\}/g, '${port}').trim()
  const assignment = /^(?:env +)?([A-Za-z_]\w*)=((?:[^\s"'\\]|"[^"]*"|'[^']*')*) +/
  for (let found; (found = assignment.exec(rest)) !== null; rest = rest.slice(found[0].length))
    env[found[1]!] = resolved(split(found[2]!)[0] ?? '')
  const run = withoutSecretSettings(resolved(rest), null)
  return { run: isComplete(run) && shellSyntaxIn(run) === null ? run : `sh -c ${quote(run)}`, env }
}
