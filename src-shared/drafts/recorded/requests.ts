/** Turns recorded traffic into named requests that a fresh system accepts again and again. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { KEYS_MAX } from '../../yaml/map'
import { splitTarget, targetOf } from '../../descriptions/named/pages'
import { placeholderName } from '../imported'
import type { DraftOperation } from '../operation'
import { secretFor } from '../../descriptions/texts/found-secrets'
import type { DraftRequest, FoundRequests, KeptAs } from '../types'
import { type RecordedExchange, locationOf } from './exchange'
import { type Flow, flowsOf, type Kept, usedUpIn } from './flows'
import { addressPattern } from './offers'
import { relevantOf } from './relevant'
import type { SentField, Filling } from './sent'
import { Trace } from './trace'
import { isVerb, isIdWord, nounOf } from '../../descriptions/texts/words'

const { doubts: say, leftOut: sayLeftOut } = message.recordings

interface Recording {
  /** whether it may have been stripped of its cookies and credentials */
  lacksCookies?: boolean
  /** whether it has all that a browser has sent, also to other sites than the system */
  hasOtherSites?: boolean
}

/** @param exchanges in the order in which their requests were sent */
export function requestsOfExchanges(
  exchanges: readonly RecordedExchange[],
  { lacksCookies = false, hasOtherSites = false }: Recording = {},
): FoundRequests {
  const relevant = relevantOf(exchanges, hasOtherSites)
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
  usesOf(flow: Flow): { flow: Flow; field: SentField | 'cookies'; kept: Kept }[]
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
  const fill = (field: SentField): Filling | undefined => {
    const [kept, origin] = [needs.get(field), step.origins.get(field)]
    if (kept) return { text: `\${${names.get(kept)}}`, isNumber: kept.isNumber, hasScheme: kept.hasScheme }
    return origin && 'filling' in origin ? origin.filling : undefined
  }
  const fromOf = ({ from, copies }: Kept): KeptAs => (copies ? `\${${names.get(copies)}}` : from)
  const written = step.sent.write(fill)
  const isOfEarlierLogin = step.cookiesOf === 'earlier' && !context.hasLogin && !needs.has('cookies')
  if (needs.has('cookies')) written.headers['Cookie'] = `\${${names.get(needs.get('cookies')!)}}`
  else if (isOfEarlierLogin) written.headers['Cookie'] = secretFor('cookie')
  const location = answer.status >= 300 ? locationOf(answer) : undefined
  return {
    ...written,
    doubts: [...doubtsAbout(flow, context), ...(isOfEarlierLogin ? [say.earlierLogin] : [])],
    name: nameOf(written, step.operation),
    ...(location !== undefined && {
      ok: [answer.status],
      redirect: addressPattern(splitTarget(targetOf(location).split('?')[0]!), slugs) || undefined,
    }),
    keep: Object.fromEntries(
      [...keeps.values()].flatMap((kept) => (names.has(kept) ? [[names.get(kept)!, fromOf(kept)]] : [])),
    ),
    forget: usedUpBy(flow, context),
    ...(step.role === 'read' && method === 'POST' && { isRead: true }),
    isSetup,
    creates: step.role === 'creation',
  }
}

/** Returns the procedure, or names such as `get_notes`, `get_note`, `post_note_like` and `post_api_create`. */
function nameOf({ path }: DraftRequest, { method, procedures, actions }: DraftOperation): string {
  if (procedures[0]) return procedures[0]
  const segments = path.split('?')[0]!.split('/').filter(Boolean)
  const isValue = (segment = ''): boolean => segment.includes('${') || isIdWord(segment)
  const words = segments.flatMap((segment, index) =>
    isValue(segment) ? [] : isValue(segments[index + 1]) ? nounOf(segment) : segment,
  )
  const isAboutOwner = isValue(segments.at(-2)) || isVerb(segments.at(-1) ?? '')
  return [method, ...(words.length > 0 ? words.slice(isAboutOwner ? -2 : -1) : ['home']), ...actions.slice(0, 1)]
    .join('_')
    .toLowerCase()
}

/** A login uses up its form, since many frameworks end the session of the form. A payment uses up its order. */
function usedUpBy(flow: Flow, { names, usesOf }: Context): string[] {
  const needed = [...new Set(flow.needs.values())]
  const isOwnForm = ({ by }: Kept): boolean => by.step.role === 'read' && usesOf(by).every((use) => use.flow === flow)
  const ended = flow.needs.get(usedUpIn(flow.step)!)
  const usedUp = isEntrance(flow) ? needed.filter(isOwnForm) : ended ? [ended] : []
  return usedUp.map((kept) => names.get(kept)!)
}

function doubtsAbout({ step, keeps, after }: Flow, { names }: Context): Message[] {
  const ofFields = [...step.origins].flatMap(([{ place, name }, origin]) => {
    if (origin.kind === 'fixed') return [place === 'path' ? say.fixedPath : say.fixedField(name)]
    if (origin.kind === 'random') return [message.drafts.doubts.random(place === 'path' || name === '' ? null : name)]
    return origin.kind === 'lost' ? [say.lost(origin.filling.text)] : []
  })
  const listed = [...keeps.values()].filter((kept) => kept.kind === 'listed' && names.has(kept))
  return [
    ...ofFields,
    ...(after ? [] : listed.map((kept) => say.needsRows(names.get(kept)!))),
    ...(step.sent.hasFile ? [say.file] : []),
  ]
}
