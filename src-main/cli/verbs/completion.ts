import { texts } from '@shared/languages'
import { faultKinds } from '@shared/plan/faults'
import { dataFolder, resourcePath } from '../../lab/processes/paths'
import { shipped } from '../../plans/shipped'
import { recordedIds } from '../../store/recorded-ids'
import { Handbook } from '../../files/handbook'
import { words as someWords } from '../options'
import type { Named } from '../values'
import { actionsOf, form, optionsOf, type Verb } from '../verb'

/** Loads each verb, by its name. */
type Verbs = Readonly<Record<string, () => Promise<Verb>>>

/** The scripts that the shells read at their start. */
const shells = {
  bash: `_faultline() {
  local IFS=$'\\n'
  COMPREPLY=($(faultline completion words -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -o bashdefault -F _faultline faultline
`,
  zsh: `#compdef faultline
_faultline() {
  local -a found
  found=("\${(@f)$(faultline completion words -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  [[ -n "\${found[1]}" ]] && compadd -a found
  _files
}
compdef _faultline faultline
`,
  fish: `complete -c faultline -a '(faultline completion words -- (commandline -opc)[2..] (commandline -ct) 2>/dev/null)'
`,
}

export const completion = (verbs: Verbs): Verb => ({
  example: 'source <(faultline completion bash)',
  forms: [
    ...(Object.keys(shells) as (keyof typeof shells)[]).map((shell) =>
      form({
        action: shell,
        help: texts.help.verbs.completion[shell],
        run: async () => void process.stdout.write(shells[shell]),
      }),
    ),
    // The scripts call this one.
    form({
      action: 'words',
      argument: someWords('WORD…', [0, Infinity], ''),
      async run({ argument: words }) {
        const found = await completions(words, verbs, names)
        process.stdout.write(found.map((word) => `${word}\n`).join(''))
      },
    }),
  ],
})

export type CompletionNames = Record<Named, () => string[]>

const names: CompletionNames = {
  plan: () => shipped().map(({ name }) => name),
  run: () => recordedIds(dataFolder().database, 'run'),
  comparison: () => recordedIds(dataFolder().database, 'comparison'),
  fault: () => faultKinds.map(({ kind }) => kind),
  page: () => new Handbook(resourcePath('handbook')).names,
}

/**
 * Returns the words that can stand in place of the last one. The shell adds files itself.
 *
 * @param words after `faultline`; the last one is what was typed of the word to complete, or empty
 */
export async function completions(words: readonly string[], verbs: Verbs, known: CompletionNames): Promise<string[]> {
  const [name = '', ...rest] = words
  const typed = words.at(-1) ?? ''
  const candidates =
    rest.length === 0
      ? [...Object.keys(verbs), '--help', '--version']
      : Object.hasOwn(verbs, name)
        ? candidatesOf(await verbs[name]!(), rest.slice(0, -1), typed, known)
        : []
  return candidates.filter((word) => word.startsWith(typed))
}

/** @param before the complete words after the verb */
function candidatesOf(verb: Verb, before: readonly string[], typed: string, known: CompletionNames): readonly string[] {
  const chosen = verb.forms.find(({ action }) => action !== undefined && before.includes(action))
  const plain = verb.forms.find(({ action }) => action === undefined)
  const current = chosen ?? plain
  const options = optionsOf(current ? [current] : verb.forms)
  if (typed.startsWith('-')) return Object.keys(options).map((option) => `--${option}`)
  const type = Object.entries(options).find(([option]) => before.at(-1) === `--${option}`)?.[1].type
  if (type) {
    const earlier = type.isList ? typed.slice(0, typed.lastIndexOf(',') + 1) : ''
    return (type.choices ?? (type.names ? known[type.names]() : [])).map((word) => earlier + word)
  }
  return [...(chosen ? [] : actionsOf(verb)), ...(current?.argument?.names ?? []).flatMap((kind) => known[kind]())]
}
