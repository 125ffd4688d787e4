/**
 * Makes one request of the repeats of a route, and connects the requests by the values that they keep and need.
 *
 * A request only needs values of requests that were recorded before it, so no two can wait for each other.
 */
import { isDestructiveVerb } from '../destructive'
import type { Offer } from './offers'
import type { SentField } from './sent'
import { valueLocation, type ValueSource, type TracedRequest } from './trace'

/** A request of the draft. */
export interface Flow {
  step: TracedRequest
  /** by the place of the value */
  keeps: Map<string, Kept>
  needs: Map<SentField | 'cookies', Kept>
  /** the request that creates what this one lists */
  after: Flow | null
}

export interface Kept extends Omit<Offer, 'value'> {
  by: Flow
  /** a value that its request has sent, and keeps under this other name */
  copies?: Kept
}

/** What can be done to an order or the like only once, beside deleting it. */
const ONLY_ONCE = /^(?:pay|cancel|confirm|checkout|complete|approve|reject|refund|ship|close|publish)$/
const COOKIES = { cookies: 'all' }

/** @returns the requests in the order of the recording, and the number of routes beyond `routesMax` */
export function flowsOf(steps: readonly TracedRequest[], routesMax: number): { flows: Flow[]; beyond: number } {
  const routes = [...Map.groupBy(steps, ({ route }) => route).values()]
  const chosen = routes
    .slice(0, routesMax)
    .map((same) => same.reduce((best, one) => (flawsOf(one) < flawsOf(best) ? one : best)))
  const all = new Connections(steps, chosen).flows
  const split = all.flatMap((flow) => [flow, ...afterCreation(flow, all)])
  // A repeat that keeps something does the work of the chosen one too.
  const keeping = new Set(
    split.filter(({ keeps }) => keeps.size > 0).map(({ step }) => `${step.route} ${step.session}`),
  )
  const needed = new Set(split.map(({ after }) => after))
  const flows = split.filter(
    (flow) => flow.keeps.size > 0 || needed.has(flow) || !keeping.has(`${flow.step.route} ${flow.step.session}`),
  )
  flows.sort((a, b) => a.step.index - b.step.index)
  chainStages(flows, steps)
  return { flows, beyond: routes.length - chosen.length }
}

/** Returns the id in a path such as `/orders/7/pay`, which the request uses up. */
export function usedUpIn({ sent, role }: TracedRequest): SentField | undefined {
  const [verb, id] = sent.fields.filter(({ place }) => place === 'path').toReversed()
  return verb && role !== 'read' && (ONLY_ONCE.test(verb.value) || isDestructiveVerb(verb.value)) ? id : undefined
}

/** If the recording has paid an order and then refunded it, the payment keeps the id anew for the refund. */
function chainStages(flows: readonly Flow[], steps: readonly TracedRequest[]): void {
  const sourceOf = (step: TracedRequest): ValueSource | undefined => {
    const origin = step.origins.get(usedUpIn(step)!)
    return origin?.kind === 'kept' && !step.isDestructive ? origin.source : undefined
  }
  const stages = Map.groupBy(steps, sourceOf)
  for (const { step, needs } of flows.filter((flow) => sourceOf(flow.step))) {
    const before = stages.get(sourceOf(step))!.findLast((one) => one.index < step.index && one.route !== step.route)
    const earlier = flows.find((one) => one.step.route === before?.route && one.step.index < step.index)
    const id = earlier?.needs.get(usedUpIn(earlier.step)!)
    if (!earlier || !id) continue
    const own = needs.get(usedUpIn(step)!)!
    const name = `${own.name}_after_${earlier.step.sent.fields.findLast(({ place }) => place === 'path')!.value}`
    const kept = earlier.keeps.get(name) ?? { from: '', name, kind: 'id', nouns: id.nouns, by: earlier, copies: id }
    earlier.keeps.set(name, kept)
    for (const [field, one] of needs) if (one === own) needs.set(field, kept)
  }
}

/** Ranks the repeats of a route. The best one has the ids of what the recording has created, and a user who is logged in. */
function flawsOf({ origins, role, exchange, session }: TracedRequest): number {
  const all = [...origins.values()]
  const unknown = all.filter(({ kind }) => kind === 'fixed' || kind === 'lost' || kind === 'secret').length
  const isListed = all.some((origin) => origin.kind === 'kept' && origin.source.kind === 'listed')
  const isRedirected = role === 'read' && exchange.answer.status >= 300 && exchange.answer.status !== 304
  return 8 * unknown + 4 * Number(isRedirected) + 2 * Number(isListed) + Number(session === '')
}

class Connections {
  /** It grows while it is read: a request can need a value that the chosen repeat of a route doesn't have. */
  readonly flows: Flow[] = []
  private readonly byStep = new Map<TracedRequest, Flow>()
  private readonly chosen: Map<string, TracedRequest>
  /** by route, session and place: the first request whose answer has a value there */
  private readonly firsts = new Map<string, TracedRequest>()

  constructor(steps: readonly TracedRequest[], chosen: readonly TracedRequest[]) {
    this.chosen = new Map(chosen.map((step) => [step.route, step]))
    for (const step of steps.toReversed())
      for (const place of [...step.places.keys(), '']) this.firsts.set(keyOf(step, place), step)
    for (const step of chosen) this.flowOf(step)
    for (const flow of this.flows) this.connect(flow)
  }

  private flowOf(step: TracedRequest): Flow {
    const flow = this.byStep.get(step) ?? { step, keeps: new Map(), needs: new Map(), after: null }
    if (!this.byStep.has(step)) this.flows.push(flow)
    this.byStep.set(step, flow)
    return flow
  }

  private connect({ step, needs }: Flow): void {
    const values = new Map<Kept, string>()
    for (const [field, origin] of step.origins) {
      if (origin.kind !== 'kept') continue
      const { source } = origin
      const usual = keptBy(
        this.keeperFor(step, source.step, source.kind === 'listed' ? '' : valueLocation(source)),
        source,
      )
      // A transfer between two accounts needs two requests that create one.
      const kept =
        (values.get(usual) ?? source.value) === source.value ? usual : keptBy(this.flowOf(source.step), source)
      values.set(kept, source.value)
      needs.set(field, kept)
    }
    if (!step.hasCookies) return
    // A token is valid only with the cookies of the page that had it.
    const pages = [...needs.values()]
      .filter(({ kind, by }) => kind === 'token' && by.step.role !== 'signUp')
      .map(({ by }) => by)
    const login = typeof step.cookiesOf === 'object' && step.cookiesOf ? [this.keeperFor(step, step.cookiesOf, '')] : []
    const [last] = [...pages, ...login].toSorted((a, b) => b.step.index - a.step.index)
    if (!last) return
    const name = last.step.role === 'login' || last.step.role === 'signUp' ? 'session' : 'cookies'
    needs.set('cookies', keptBy(last, { from: COOKIES, name, kind: 'token', nouns: [] }))
  }

  /** @param place '' = any repeat in the same session will do */
  private keeperFor(needing: TracedRequest, recorded: TracedRequest, place: string): Flow {
    const chosen = this.chosen.get(recorded.route)
    const fits =
      chosen &&
      chosen.index < needing.index &&
      chosen.session === recorded.session &&
      (place === '' || chosen.places.has(place))
    return this.flowOf(
      fits ? chosen : (this.firsts.get(keyOf(recorded, place)) ?? this.firsts.get(keyOf(recorded, ''))!),
    )
  }
}

const keyOf = ({ route, session }: TracedRequest, place: string): string => `${route}\n${session}\n${place}`

function keptBy(flow: Flow, offer: Omit<Kept, 'by'>): Kept {
  const place = valueLocation(offer)
  const { from } = flow.step.places.get(place) ?? offer
  if (!flow.keeps.has(place)) flow.keeps.set(place, { ...offer, from, by: flow })
  return flow.keeps.get(place)!
}

/**
 * Lets a request that keeps an id from a list come after one that creates a row, since a run begins without any.
 * @returns a second request that keeps the id, if the creation needs the list first, as when its form is on that page
 */
function afterCreation(flow: Flow, all: readonly Flow[]): Flow[] {
  const listed = [...flow.keeps].filter(([, { kind }]) => kind === 'listed')
  if (listed.length === 0) return []
  const ids = listed.map(([, kept]) => kept)
  const candidates = all.filter(
    (one) =>
      one.step.role !== 'read' &&
      one.step.role !== 'login' &&
      !one.step.isDestructive &&
      !flowsBefore(one).some(({ needs }) => [...needs.values()].some((kept) => ids.includes(kept))),
  )
  const isOfList = ({ step }: Flow): boolean => ids.some(({ nouns }) => nouns.includes(step.noun))
  const creations = candidates.filter(({ step }) => step.role !== 'write')
  const creation =
    creations.find(isOfList) ??
    candidates.find(isOfList) ??
    creations.findLast(({ step }) => step.role === 'creation' && step.index < flow.step.index)
  if (!creation) return []
  const isNeededFirst = flowsBefore(creation).includes(flow)
  const lister: Flow = isNeededFirst ? { ...flow, keeps: new Map(listed) } : flow
  lister.after = creation
  if (!isNeededFirst) return []
  for (const [place, kept] of listed) {
    flow.keeps.delete(place)
    kept.by = lister
  }
  return [lister]
}

/** Returns a request and all that have to be sent before it. */
function flowsBefore(flow: Flow): Flow[] {
  const before = new Set([flow])
  for (const { needs, after } of before) {
    if (after) before.add(after)
    for (const { by } of needs.values()) before.add(by)
  }
  return [...before]
}
