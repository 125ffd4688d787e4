/** Finds out how a write changes what the system's own reading requests show, by sending them before and after it. */
import type { ViewChange } from '@shared/run/records/attempt'
import type { HeldRequest, HeldView, ViewAnswer } from '../../load/named/sender'
import { FOUND, mentionsOf, REFUSED, sumOf } from '../search/columns'
import { describeChange, flatten, type Reference, sumLists } from './cells'

/** A shorter value, such as 1 or "de", also stands in an answer by chance. */
const MENTION_CHARS_MIN = 4
const PLACES_MAX = 200
const LOCATION = '(Location)'
const NOT_FOUND = [404, 410]
const NOT_ALLOWED = [401, 403]

/** By place, such as `balance` or `items[]`; null = the answer says nothing about the data. */
type Shown = Map<string, string | null> | null

export interface ViewSender {
  /** is called before some of the views are sent for the first time */
  learnViews(views: readonly HeldView[]): Promise<void>
  /** Resolves when the work that the request causes is over. */
  view(view: HeldView): Promise<ViewAnswer>
}

/** The reading requests beside one held request. */
export class Views {
  /** by request, for those that could be sent before the write. The others need a value that the write keeps */
  private readonly earlier = new Map<string, { view: HeldView; shown: Shown }>()

  /** @param restless by request: the places that change without a write, such as a request id */
  constructor(
    private readonly request: HeldRequest,
    private readonly names: readonly string[],
    private readonly sender: ViewSender,
    private readonly restless: Map<string, Set<string>>,
  ) {}

  /** Reads the state before the write, which also fills the caches. @param isTwice learns the restless places */
  async begin(isTwice: boolean): Promise<void> {
    for (const view of await this.hold(this.names)) this.earlier.set(view.name, { view, shown: await this.read(view) })
    if (!isTwice) return
    for (const one of this.earlier.values()) {
      const [first, second] = [one.shown, await this.read(one.view)]
      const places = this.restless.get(one.view.name) ?? new Set()
      for (const [place, value] of second ?? []) if (first && first.get(place) !== value) places.add(place)
      this.restless.set(one.view.name, places)
      one.shown = second
    }
  }

  /**
   * Returns all changes since `begin`, for each request whose answers could be read. Each is asked until it is final
   * before the next one is sent, which might refresh its cache.
   *
   * @param asksAgain resolves when it is time for that, or with false
   */
  async changes(reference: Reference, asksAgain: (soFar: ViewChange[]) => Promise<boolean>): Promise<ViewChange[]> {
    const changes: ViewChange[] = []
    const fresh = await this.hold(this.names.filter((name) => !this.earlier.has(name)))
    for (const view of [...Array.from(this.earlier.values(), (one) => one.view), ...fresh]) {
      let change: ViewChange | null
      do change = await this.changeIn(view, reference)
      while (change && (await asksAgain([...changes, change])))
      if (change) changes.push(change)
    }
    return changes
  }

  private async changeIn(view: HeldView, reference: Reference): Promise<ViewChange | null> {
    const { name: request } = view
    const earlier = this.earlier.get(request)
    const after = earlier && (earlier.shown?.has(REFUSED) ?? true) ? null : await this.read(view)
    if (after === null) return null
    const cells = [...after]
      .filter(([place]) => !this.restless.get(request)?.has(place))
      .slice(0, PLACES_MAX)
      .flatMap(([column, value]) =>
        describeChange({ column, row: '' }, [earlier?.shown?.get(column) ?? null, value], reference),
      )
      .filter(({ from, to, sort }) => sort !== 'time' && (from ?? 0) !== (to ?? 0))
      .map((cell) => ({ ...cell, isMerged: true as const }))
    return { request, cells, ...(!earlier && { isNew: true }) }
  }

  private async hold(names: readonly string[]): Promise<HeldView[]> {
    const views = names.flatMap((name) => this.request.viewOf(name) ?? [])
    await this.sender.learnViews(views)
    return views
  }

  /** A connection that a fault has broken may fail one more request. */
  private async read(view: HeldView): Promise<Shown> {
    return this.placesIn(await this.sender.view(view)) ?? this.placesIn(await this.sender.view(view))
  }

  private placesIn({ answer: { outcome, status = 0 }, text, json, location = '' }: ViewAnswer): Shown {
    if (NOT_FOUND.includes(status)) return new Map([[FOUND, '0']])
    if (NOT_ALLOWED.includes(status)) return new Map([[REFUSED, '1']])
    if (outcome !== 'ok' && (status < 200 || status >= 300)) return null
    const places: Shown = new Map([[FOUND, '1']])
    for (const { name, value } of this.request.fields)
      if (value.length >= MENTION_CHARS_MIN)
        places.set(mentionsOf(name), String(`${location} ${text}`.split(value).length - 1))
    if (location) places.set(LOCATION, location)
    // A page differs in its tokens and times, so only what it mentions counts.
    if (json !== undefined || /^\s*[^\s<]/.test(text)) flatten(json ?? text, '', places)
    for (const [path, sum] of sumLists(json)) places.set(sumOf(path), String(sum))
    return places
  }
}
