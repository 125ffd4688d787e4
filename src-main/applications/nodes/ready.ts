/** Decides whether a node of a described system has finished starting. */
import { stripVTControlCharacters } from 'node:util'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { isApplication } from '@shared/descriptions/description'
import { addressText } from '@shared/descriptions/sections/addresses'
import { patternFor, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { traitsOf } from '@shared/protocols/protocols'
import { CUT_ABOVE_BYTES } from '../../lab/janitor/log-limit'
import type { NewLines } from '../../lab/janitor/new-lines'
import { isAccepting, isAcceptingAt } from '../../lab/processes/ports'
import { answerText, askNode, askedText } from './ask'
import { givenPorts, ownPorts } from './commands'

const say = message.workers.ready

const ANSWER_WITHIN_MS = 1_000
/** A worker with a wrong argument or a missing variable exits at once. supervisord waits as long (`startsecs`). */
const RUNS_FOR_MS = 1_000

/**
 * Follows one start of a node, which has just begun.
 *
 * @returns a function that says what the node has not done yet; null = it is ready
 */
export function readinessOf(context: PlaceholderContext, id: string, output?: NewLines): () => Promise<Message | null> {
  const { kind, readyLine = null } = context.service ?? {}
  const startedMs = performance.now()
  const pattern = readyLine === null ? null : patternFor(readyLine, context, id)
  let isPrinted = false
  return async () => {
    if (pattern) {
      isPrinted ||= output!.read(CUT_ABOVE_BYTES).some((line) => pattern.test(stripVTControlCharacters(line).trimEnd()))
      if (!isPrinted) return say.noLine(readyLine!)
    }
    if (kind !== 'worker') return unmetCheck(context, id)
    return pattern || performance.now() - startedMs >= RUNS_FOR_MS ? null : say.justStarted(RUNS_FOR_MS)
  }
}

/**
 * Returns the first check of `ready` that a node doesn't pass; null if it is ready. A node without checks is ready
 * when one of the ports that it was given accepts connections.
 */
export async function unmetCheck(context: PlaceholderContext, id: string): Promise<Message | null> {
  const checks = context.description.ready.filter(({ node }) => node === null || node === id)
  const place = context.places.find((one) => one.id === id)!
  if (place.at && !(await isAcceptingAt(place.at))) return message.services.run.nothingAt(addressText(place.at))
  if (checks.length === 0 && !place.at) {
    const given = isApplication(context.service)
      ? [place.ports[context.description.client.port]!.own]
      : givenPorts(context, id)
    const ports = ownPorts(place).filter((port) => given.includes(port))
    const accepting = await Promise.all(ports.map(isAccepting))
    if (ports.length === 0 || accepting.includes(true)) return null
    const notListening = message.systems.node.notListening(ports.join(', '))
    const mayBeWorker = isApplication(context.service) && !traitsOf(context.service!.speaks).callsApplication
    return mayBeWorker ? message.grammar.noted(notListening, say.ifWorker) : notListening
  }
  const unmet = await Promise.all(
    checks.map(async ({ ask: asked, ok }) => {
      const matches = (text: string): boolean => patternFor(ok, context, id).test(text)
      const answer = await askNode(asked, context, id, {}, matches, ANSWER_WITHIN_MS)
      if (matches(answer.text)) return null
      return message.systems.node.unmet(askedText(asked, context, id, {}), ok, answerText(answer))
    }),
  )
  return unmet.find((text) => text !== null) ?? null
}
