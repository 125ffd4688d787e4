/** Entry point of the command line: runs the verb, prints help, and turns failures into messages and exit codes. */
import { z } from 'zod'
import { type FailureCode, FaultlineError } from '@shared/failure'
import { language, languageNames, languageOf } from '@shared/languages/language'
import { VERSION } from '@shared/version'
import { prepareEnvironment } from '../setup/environment.mjs'
import { EXIT } from '../setup/exit-codes.mjs'
import { explainRefusal } from '../setup/say.mjs'
import { StoreFailure } from '../store/failure'
import { commandOf, usageOf } from './command'
import { guardLog } from './log-commands'
import { answerTo, BadPlan, localized, named, note, printFailure, surviveLostReaders } from './output'
import { commonHelp, type Verb } from './verb'
import { allVerbs } from './verbs'

z.config({ jitless: true })
guardLog()
prepareEnvironment()

async function main([name, ...rest]: string[]): Promise<number> {
  if (name === undefined) return (await wantsQuickRun()) ? main(['run', 'quick']) : EXIT.usage
  if (name === '--version') return print(VERSION)
  if (name === 'help' && rest.length > 0) return main([...rest, '--help'])
  if (name === '--help' || name === '-h' || name === 'help') return print(await overview())
  if (name === '--json' && rest.some((word) => word !== name)) return main([...rest, name])
  const { verb, args } = await commandOf([name, ...rest])
  return args === null ? print(helpOf(verb)) : ((await verb.run(args)) ?? EXIT.held)
}

/**
 * Passes `--lang` on to the processes that this one starts, and removes it from before the verb.
 * @throws FaultlineError for an unknown language
 */
function withoutLanguage(words: string[]): string[] {
  const at = words.findIndex((word) => word === '--lang' || word.startsWith('--lang='))
  if (at < 0) return words
  const isApart = words[at] === '--lang'
  const wanted = isApart ? (words[at + 1] ?? '') : words[at]!.slice('--lang='.length)
  const found = languageOf(wanted)
  if (found === null)
    throw new FaultlineError(
      'usage',
      `Unknown language "${wanted}".`,
      `Valid values: ${Object.keys(languageNames).join(', ')}.`,
    )
  process.env.FAULTLINE_LANG = found
  return words.toSpliced(at, isApart ? 2 : 1)
}

function print(text: string): number {
  process.stdout.write(`${localized(text)}\n`)
  return EXIT.held
}

async function overview(): Promise<string> {
  const verbs = await allVerbs()
  return [
    `Faultline ${VERSION}: chaos engineering for consensus clusters`,
    '',
    'Usage: faultline VERB [OPTIONS]',
    '       npm run -s faultline -- VERB [OPTIONS]   (in a checkout)',
    '',
    'Verbs:',
    ...verbs.map((verb) => `  ${named(verb.name.padEnd(10))} ${localized(verb.summary)}`),
    '',
    '`faultline VERB --help` shows the options of a verb. With --json, every verb prints one JSON document.',
    '',
    'Exit codes:',
    `  ${EXIT.held}    done, or the hypothesis held`,
    `  ${EXIT.internalError}    internal error`,
    `  ${EXIT.usage}    wrong arguments, or an error in the plan`,
    `  ${EXIT.missing}    something is missing or busy; \`faultline doctor\` shows what`,
    `  ${EXIT.inconclusive}   no verdict: the run was inconclusive, invalid, stopped by a guard, or failed`,
    `  ${EXIT.notHeld}   the hypothesis did not hold`,
    `  ${EXIT.canceled}  canceled with Ctrl-C`,
    '',
    'Example:',
    `  ${verbs.find((verb) => verb.name === 'run')!.example}`,
  ].join('\n')
}

function helpOf(verb: Verb): string {
  const hasArguments = verb.help !== undefined && !verb.help.startsWith('  -')
  const summary = language === 'en' ? `${verb.summary.charAt(0).toUpperCase()}${verb.summary.slice(1)}.` : verb.summary
  const help = language === 'en' ? verb.help : verb.help?.replace(/\n {20,}|(?<=\S)\n(?=[a-z])/g, ' ') // one line for each text
  return `${usageOf(verb)}\n\n${summary}\n\n${hasArguments ? 'Arguments and options' : 'Options'}:\n${help ? `${help}\n` : ''}${commonHelp}\n\nExample:\n  ${verb.example}`
}

/** Prints why the verb failed. @returns the exit code */
function reportFailure(error: unknown, json: boolean): number {
  const refusal = explainRefusal(error)
  const known =
    error instanceof FaultlineError || error instanceof StoreFailure
      ? error
      : refusal && { code: 'missing', ...refusal }
  if (known) {
    const { code, remedy } = known
    const message = 'text' in known ? known.text : known.message
    printFailure(json, { code, message, remedy, ...(error instanceof BadPlan && { problems: error.problems }) })
    return error instanceof FaultlineError ? exitCodes[error.code] : EXIT.missing
  }
  const details = error instanceof Error ? (error.stack ?? error.message) : String(error)
  printFailure(json, {
    code: 'internal',
    message: `Internal error: ${details}`,
    remedy: 'Please report this error with the text above.',
  })
  return EXIT.internalError
}

const exitCodes: Record<FailureCode, number> = {
  usage: EXIT.usage,
  untrusted: EXIT.usage,
  'not-found': EXIT.usage,
  missing: EXIT.missing,
  busy: EXIT.missing,
  instrument: EXIT.inconclusive,
  inconclusive: EXIT.inconclusive,
  violated: EXIT.notHeld,
}

/** @returns the exit code, which is an error if a part of the output could not be written */
function exitAfterOutput(code: number): number {
  const problem = lostOutput()
  if (problem === null) return code
  note(
    `faultline: the output could not be written: ${problem}\n  Free some space, or write the output to another file.\n`,
  )
  return code === EXIT.held ? EXIT.missing : code
}

const lostOutput = surviveLostReaders()
const args = process.argv.slice(2)
Promise.resolve(args)
  .then((words) => main(withoutLanguage(words)))
  .catch((error: unknown) => reportFailure(error, args.includes('--json')))
  .then((code) => {
    // Exits explicitly, because a leftover handle could keep the process alive. A failed write is reported after its
    // callback.
    process.stdout.write('', () => setImmediate(() => process.exit(exitAfterOutput(code))))
  })

// What `faultline` without arguments says.
const WELCOME = `Faultline breaks a real cluster on this computer and shows what its clients notice.
  faultline run quick      crash the leader of five nodes under load, and judge the result (about 30 s)
  faultline open           open the window: plan, watch, compare and train
  faultline plans          list what else ships; \`faultline new my-plan.yaml\` writes a plan of your own
  faultline --help         list everything that the command line can do
`

/**
 * Explains the first steps. In a terminal, it offers to run the quick experiment.
 * @returns whether the user wants that
 */
async function wantsQuickRun(): Promise<boolean> {
  note(WELCOME)
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false
  return /^(y(es)?)?$/i.test(await answerTo('\nRun the quick experiment now? [Y/n] '))
}
