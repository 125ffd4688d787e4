/** Records requests in the terminal, and says what was saved. `record` does that, and `checkup` offers it. */
import { once } from 'node:events'
import { relative } from 'node:path'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { shellWord } from '@shared/result/words/shell'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import { visible } from '@shared/visible'
import { recordSystem, type RecordingTarget } from '../applications/recording/record'
import { describeSaved, type SavedRequests, saveRequests } from '../applications/recording/save'
import type { Output } from './output'
import { runTests } from './test-command'
import type { PreparedTrial } from './trial'

const say = texts.recording

export interface RecordingEnd {
  /** null = the system has failed before the recording began, or it was canceled */
  saved: SavedRequests | null
  /** requests were added, and nothing has failed */
  ok: boolean
  isCanceled: boolean
}

/** @param command sends the requests; empty = the user does */
export async function recordRequests(
  { file, text, options, interrupt }: PreparedTrial,
  targets: readonly RecordingTarget[],
  command: readonly string[],
  out: Output,
): Promise<RecordingEnd> {
  const [program] = command
  let [hasEndedByHand, hasCommandFailed] = [false, false]
  let saved = null as SavedRequests | null
  const isCanceled = (): boolean => interrupt.aborted && !hasEndedByHand
  const hasWorked = await recordSystem({
    ...options,
    targets,
    isAborted: isCanceled,
    onAnswer(service, route, status) {
      if (program === undefined) out.line(`  ${status ?? '---'}  ${service}  ${visible(route)}`)
    },
    onFull: () => out.line(say.full),
    async whileRecording(urls, token) {
      out.line(['', ...[...urls].map(([service, url]) => say.address(service, url))].join('\n'))
      if (program === undefined) {
        await untilFinished(interrupt, out)
        hasEndedByHand = true
        return
      }
      const failure = await runTests(command, { url: [...urls.values()][0]!, token, interrupt, out })
      out.line('') // its last line may not have ended
      hasCommandFailed = failure !== null
      if (failure !== null && !interrupt.aborted) out.line(say.commandFailed(program, failure))
    },
    onRecorded(recorded) {
      if (!isCanceled()) saved = saveRequests(recorded, file, text)
    },
  })
  if (saved) out.line(`\n${summaryOf(saved)}`)
  else if (!isCanceled()) out.line(texts.commands.system.fails)
  return { saved, ok: hasWorked && !hasCommandFailed && Boolean(saved?.names.length), isCanceled: isCanceled() }
}

/** Returns what was saved, and what to do next. */
function summaryOf(saved: SavedRequests): string {
  const shown = relative('.', saved.file)
  const unset = usedVariables(saved.text.replace(/^ *#.*/gm, '')).filter((name) => process.env[name] === undefined)
  const next = [
    ...(unset.length > 0 ? [texts.drafts.export(unset)] : []),
    texts.drafts.copied,
    `faultline system try ${shellWord(shown)}`,
    `faultline checkup ${shellWord(shown)}`,
  ]
  return [...describeSaved(saved, shown).map(translated), ...(saved.names.length > 0 ? next : [])].join('\n  ')
}

/** Waits for Enter in a terminal, or for an interrupt. */
async function untilFinished(interrupt: AbortSignal, out: Output): Promise<void> {
  const { stdin } = process
  out.line(stdin.isTTY ? say.pressEnter : say.interruptIt)
  if (interrupt.aborted) return
  if (stdin.isTTY) stdin.resume() // a question has paused it
  await Promise.race([once(interrupt, 'abort'), ...(stdin.isTTY ? [once(stdin, 'data')] : [])])
  if (stdin.isTTY) stdin.pause()
}
