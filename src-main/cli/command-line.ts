/** Runs a command line: finds its verb, and turns failures into messages and exit codes. */
import { type FailureCode, FaultlineError, errorText } from '@shared/failure'
import { texts } from '@shared/languages'
import { ownWords } from '@shared/languages/language'
import { message } from '@shared/languages/message'
import { VERSION } from '@shared/version'
import { logError } from '../lab/processes/error-log'
import { EXIT } from '../setup/exit-codes.mjs'
import { explainRefusal } from '../setup/say.mjs'
import { StoreFailure } from '../store/failure'
import { commandOf } from './command'
import { overview, welcome } from './help'
import { languageCode } from './options'
import { answerTo, BadPlan, note, printFailure } from './output'

/** @param words those after `faultline` @returns the exit code */
export async function runCommandLine(words: string[]): Promise<number> {
  try {
    return await main(withoutLanguage(words))
  } catch (error) {
    return reportFailure(error, ownWords(words).includes('--json'))
  }
}

async function main([name, ...rest]: string[]): Promise<number> {
  if (name === undefined) return (await wantsQuickRun()) ? main(['run', 'quick']) : EXIT.usage
  if (name === '--version') return print(VERSION)
  if (name === 'help' && rest.length > 0) return main([...rest, '--help'])
  if (name === '--help' || name === '-h' || name === 'help') return print(overview())
  if (name === '--json' && rest.some((word) => word !== name))
    return main(rest.toSpliced(ownWords(rest).length, 0, name))
  const command = await commandOf([name, ...rest])
  return (await command()) ?? EXIT.held
}

/**
 * Explains the first steps. In a terminal, it offers to run the quick experiment.
 * @returns whether the user wants that
 */
async function wantsQuickRun(): Promise<boolean> {
  note(welcome())
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false
  return /^(y(es)?)?$/i.test(await answerTo(`\n${texts.help.welcome.question}`))
}

/**
 * Passes `--lang` on to the processes that this one starts, and removes it from before the verb.
 * @throws FaultlineError for an unknown language
 */
function withoutLanguage(words: string[]): string[] {
  const at = ownWords(words).findIndex((word) => word === '--lang' || word.startsWith('--lang='))
  if (at < 0) return words
  const isApart = words[at] === '--lang'
  const wanted = isApart ? (words[at + 1] ?? '') : words[at]!.slice('--lang='.length)
  process.env.FAULTLINE_LANG = languageCode.read(wanted, '--lang')
  return words.toSpliced(at, isApart ? 2 : 1)
}

function print(text: string): number {
  process.stdout.write(`${text}\n`)
  return EXIT.held
}

/** Prints why the verb failed. @returns the exit code */
function reportFailure(error: unknown, json: boolean): number {
  if (!(error instanceof FaultlineError && error.code === 'canceled')) logError('command line', error)
  if (error instanceof FaultlineError || error instanceof StoreFailure) {
    const { code, remedy } = error
    const problems = error instanceof BadPlan && { problems: error.problems }
    printFailure(json, { code, message: errorText(error), remedy, ...problems })
    return error instanceof FaultlineError ? exitCodes[error.code] : EXIT.missing
  }
  const refusal = explainRefusal(error)
  if (refusal) {
    printFailure(json, { code: 'missing', ...refusal })
    return EXIT.missing
  }
  const details = error instanceof Error ? (error.stack ?? error.message) : String(error)
  printFailure(json, {
    code: 'internal',
    message: message.commands.internalError(details),
    remedy: message.commands.pleaseReport,
  })
  return EXIT.internalError
}

const exitCodes: Record<FailureCode, number> = {
  usage: EXIT.usage,
  untrusted: EXIT.usage,
  unprepared: EXIT.internalError,
  'not-found': EXIT.usage,
  missing: EXIT.missing,
  busy: EXIT.missing,
  instrument: EXIT.inconclusive,
  inconclusive: EXIT.inconclusive,
  violated: EXIT.notHeld,
  canceled: EXIT.canceled,
}
