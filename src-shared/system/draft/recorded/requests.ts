/** Turns recorded traffic into named requests that a fresh system accepts again and again. */
import { message } from '../../../languages/message'
import type { Message } from '../../../languages/text'
import { KEYS_MAX } from '../../../plan/reading/map'
import { piecesOf, targetOf } from '../../named/pages'
import { placeholderName } from '../imported'
import { secretFor } from '../secrets'
import type { DraftRequest, FoundRequests } from '../types'
import { type Exchange, locationOf } from './exchange'
import { type Flow, flowsOf, type Kept } from './flows'
import { patternOf } from './offers'
import { relevantOf } from './relevant'
import { operationOf } from './roles'
import type { Field, Filling } from './sent'
import { Trace } from './trace'
import { isVerb, looksLikeId, nounOf } from './words'

const { doubts: say, leftOut: sayLeftOut } = message.recordings

/** What can be done to an order or the like only once. */
const ONLY_ONCE =
  /\}\/(?:pay|cancel|confirm|checkout|complete|approve|reject|refund|close|publish|delete|destroy|remove)\/?$/

/**
 * @param exchanges in the order in which their requests were sent
 * @param lacksCookies whether the recording may have been stripped of its cookies and credentials
 */
export function requestsOfExchanges(exchanges: readonly Exchange[], lacksCookies = false): FoundRequests {
  const relevant = relevantOf(exchanges)
  const { steps, slugs } = new Trace(relevant.exchanges, lacksCookies)
  const { flows, beyond } = flowsOf(steps, KEYS_MAX)
  const users = Map.groupBy(
    flows.flatMap((flow) => [...flow.needs].map(([field, kept]) => ({ flow, field, kept }))),
    ({ kept }) => kept,
  )
  const taken = new Set<string>()
  const kept = flows.flatMap(({ keeps }) => [...keeps.values()]).filter((one) => users.has(one))
  const names = new Map(kept.map((one) => [one, placeholderName(one.name, taken)]))
  const context: Context = {
    names,
    slugs,
    hasLogin: steps.some(({ role }) => role === 'login'),
    usesOf: ({ keeps }) => [...keeps.values()].flatMap((one) => users.get(one) ?? []),
  }
  const setups = setupsOf(flows, context)
  const requests = new Map(flows.map((flow) => [flow, requestOf(flow, setups.has(flow), context)]))
  for (const [{ after }, request] of requests) if (after) request.after = requests.get(after)!
  const isGuessed = lacksCookies && flows.some(({ needs }) => needs.has('cookies'))
  return {
    requests: [...requests.values()],
    leftOut: [
      ...relevant.leftOut,
      ...(isGuessed ? [sayLeftOut.noCookies] : []),
      ...(beyond > 0 ? [message.drafts.leftOut.beyondLimit(beyond, KEYS_MAX)] : []),
    ],
  }
}

interface Context {
  names: ReadonlyMap<Kept, string>
  slugs: ReadonlySet<string>
  hasLogin: boolean
  /** Returns where other requests send what this one keeps. */
  usesOf(flow: Flow): { flow: Flow; field: Field | 'cookies'; kept: Kept }[]
}

const isEntrance = ({ step }: Flow): boolean => step.role === 'login' || step.role === 'signUp'

/** Returns the requests that give others their credentials, and those that are only there to make these possible. */
function setupsOf(flows: readonly Flow[], { usesOf }: Context): Set<Flow> {
  const setups = new Set<Flow>()
  for (const flow of flows.toReversed().filter(({ step }) => !step.isDestructive)) {
    const uses = usesOf(flow)
    const givesCredentials = uses.some(
      ({ field, kept }) =>
        kept.kind === 'token' &&
        (isEntrance(flow) ||
          (flow.step.role !== 'read' && field !== 'cookies' && field.place === 'header' && field.name === 'token')),
    )
    const isForSetup = uses.length > 0 && uses.every((use) => setups.has(use.flow))
    if (givesCredentials || isForSetup) setups.add(flow)
  }
  return setups
}

function requestOf(flow: Flow, isSetup: boolean, context: Context): DraftRequest {
  const { step, needs, keeps } = flow
  const { names, slugs } = context
  const { method, answer } = step.exchange
  const fill = (field: Field): Filling | undefined => {
    const [kept, origin] = [needs.get(field), step.origins.get(field)]
    if (kept) return { text: `\${${names.get(kept)}}`, isNumber: kept.isNumber, hasScheme: kept.hasScheme }
    return origin && 'filling' in origin ? origin.filling : undefined
  }
  const written = step.sent.write(fill)
  const isOfEarlierLogin = step.cookiesOf === 'earlier' && !context.hasLogin && !needs.has('cookies')
  if (needs.has('cookies')) written.headers['Cookie'] = `\${${names.get(needs.get('cookies')!)}}`
  else if (isOfEarlierLogin) written.headers['Cookie'] = secretFor('cookie')
  const location = answer.status >= 300 ? locationOf(answer) : undefined
  return {
    ...written,
    doubts: [...doubtsAbout(flow, context), ...(isOfEarlierLogin ? [say.earlierLogin] : [])],
    name: nameOf(written, operationOf(step.sent.fields)),
    ...(location !== undefined && {
      ok: [answer.status],
      redirect: patternOf(piecesOf(targetOf(location).split('?')[0]!), slugs) || undefined,
    }),
    keep: Object.fromEntries(
      [...keeps.values()].flatMap((kept) => (names.has(kept) ? [[names.get(kept)!, kept.from]] : [])),
    ),
    forget: usedUpBy(flow, written.path, context),
    ...(step.role === 'read' && method === 'POST' && { isRead: true }),
    isSetup,
    isDestructive: step.isDestructive,
  }
}

/** Returns the operation, or names such as `get_notes`, `get_note`, `post_notes_new` and `post_note_like`. */
function nameOf({ method, path }: DraftRequest, operation: string): string {
  if (!/^(?:|put|patch|delete)$/i.test(operation)) return operation
  const segments = path.split('?')[0]!.split('/').filter(Boolean)
  const isValue = (segment = ''): boolean => segment.includes('${') || looksLikeId(segment)
  const words = segments.flatMap((segment, index) =>
    isValue(segment) ? [] : isValue(segments[index + 1]) ? nounOf(segment) : segment,
  )
  const isAboutOwner = isValue(segments.at(-2)) || isVerb(segments.at(-1) ?? '')
  return [operation || method, ...(words.length > 0 ? words.slice(isAboutOwner ? -2 : -1) : ['home'])]
    .join('_')
    .toLowerCase()
}

/** A login uses up its form, since many frameworks end the session of the form. A payment uses up its order. */
function usedUpBy(flow: Flow, path: string, { names, usesOf }: Context): string[] {
  const needed = [...new Set(flow.needs.values())]
  const isOwnForm = ({ by }: Kept): boolean => by.step.role === 'read' && usesOf(by).every((use) => use.flow === flow)
  const isEnded = (kept: Kept): boolean => path.replace(ONLY_ONCE, '}\n').endsWith(`\${${names.get(kept)}}\n`)
  const usedUp = isEntrance(flow) ? needed.filter(isOwnForm) : flow.step.role === 'read' ? [] : needed.filter(isEnded)
  return usedUp.map((kept) => names.get(kept)!)
}

function doubtsAbout({ step, keeps, after }: Flow, { names }: Context): Message[] {
  const ofFields = [...step.origins].flatMap(([{ place, name }, origin]) => {
    if (origin.kind === 'fixed') return [place === 'path' ? say.fixedPath : say.fixedField(name)]
    return origin.kind === 'lost' ? [say.lost(origin.filling.text)] : []
  })
  const listed = [...keeps.values()].filter((kept) => kept.kind === 'listed' && names.has(kept))
  return [
    ...ofFields,
    ...(after ? [] : listed.map((kept) => say.needsRows(names.get(kept)!))),
    ...(step.sent.hasFile ? [say.file] : []),
  ]
}
