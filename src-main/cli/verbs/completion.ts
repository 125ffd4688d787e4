import { FaultlineError } from '@shared/failure'
import { languageNames } from '@shared/languages/language'
import { faultKinds } from '@shared/plan/faults'
import { reportFormatNames } from '@shared/result/formats'
import { dataFolder } from '../../engine/processes/paths'
import { shipped } from '../../engine/shipped'
import { recordedIds } from '../../store/recorded-ids'
import { type Named, optionsOf, type Verb } from '../verb'
import { handbookPages } from './handbook'

/** @param allVerbs returns this one, too */
export const completion = (allVerbs: () => Promise<readonly Verb[]>): Verb => ({
  name: 'completion',
  usage: 'bash | zsh | fish',
  summary: 'print a script that lets the Tab key complete verbs, options, plans and runs',
  example: 'source <(faultline completion bash)',
  words: [1, Number.MAX_SAFE_INTEGER],
  actions: shellNames,
  help: [
    '  bash                 add `source <(faultline completion bash)` to ~/.bashrc',
    '  zsh                  add `source <(faultline completion zsh)` to ~/.zshrc, after `compinit`',
    '  fish                 run `faultline completion fish > ~/.config/fish/completions/faultline.fish`',
  ].join('\n'),
  async run({ positionals: [action, ...words] }) {
    const shell = shellNames.find((name) => name === action)
    if (action !== 'words' && !shell)
      throw new FaultlineError(
        'usage',
        `There is no completion for "${action}".`,
        `The shells are ${shellNames.join(', ')}.`,
      )
    process.stdout.write(
      shell
        ? shells[shell]
        : completions(words, await allVerbs(), names)
            .map((word) => `${word}\n`)
            .join(''),
    )
  },
})

const names: Names = {
  plan: () => shipped().map(({ name }) => name),
  run: () => recordedIds(dataFolder().database, 'run'),
  comparison: () => recordedIds(dataFolder().database, 'comparison'),
  fault: () => faultKinds.map(({ kind }) => kind),
  page: handbookPages,
  format: () => [...reportFormatNames],
}

// What the shell offers when the user presses Tab: verbs, options, plans that ship, and recorded runs.
export type Names = Record<Named, () => string[]>

/** Options whose value can be named. */
const namedOptions: Record<string, Named> = { plan: 'plan', format: 'format' }

/**
 * Returns the words that can stand in place of the last one. The shell adds files itself.
 *
 * @param words after `faultline`; the last one is what was typed of the word to complete, or empty
 */
export function completions(words: readonly string[], verbs: readonly Verb[], names: Names): string[] {
  const typed = words.at(-1) ?? ''
  const verb = verbs.find(({ name }) => name === words[0])
  return candidates().filter((word) => word.startsWith(typed))

  function candidates(): string[] {
    if (words.length <= 1) return [...verbs.map(({ name }) => name), '--help', '--version']
    if (!verb) return []
    if (typed.startsWith('-')) return Object.keys(optionsOf(verb)).map((option) => `--${option}`)
    const before = words.at(-2) ?? ''
    if (before.startsWith('--') && takesValue(verb, before)) return valuesOf(verb, before.slice(2))
    if (words.length === 2 && verb.actions) return [...verb.actions]
    return (verb.accepts ?? []).flatMap((kind) => names[kind]())
  }

  function valuesOf({ choices }: Verb, option: string): string[] {
    const kind = namedOptions[option]
    return kind ? names[kind]() : [...({ lang: Object.keys(languageNames), ...choices }[option] ?? [])]
  }
}

const takesValue = (verb: Verb, option: string): boolean => optionsOf(verb)[option.slice(2)]?.type === 'string'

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

const shellNames = Object.keys(shells) as (keyof typeof shells)[]
