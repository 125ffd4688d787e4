/**
 * The keys and values of the state machine. `view` takes a copy in constant time, whatever the number of keys: it
 * shares the buckets that hold the keys, and the next write to a shared bucket copies that bucket first. Buckets are
 * grouped in pages, which exist only where there are keys, so that a small state costs little.
 */

/**
 * With half a million keys a bucket holds about 30, few enough to copy the buckets of a burst of writes in
 * milliseconds.
 */
const BUCKETS = 16_384
const PAGE_BITS = 7
const BUCKETS_PER_PAGE = 2 ** PAGE_BITS
const PAGES = BUCKETS / BUCKETS_PER_PAGE

type Bucket = Map<string, Uint8Array>
type Page = Bucket[]

const NO_PAGE: Page = Array.from({ length: BUCKETS_PER_PAGE }, () => new Map<string, Uint8Array>())
const NO_PAGES = Array.from({ length: PAGES }, () => NO_PAGE)

/** The keys and values at one moment. Later writes don't change it. */
export interface KeyValuesView extends Iterable<[key: string, value: Uint8Array]> {
  readonly size: number
  get(key: string): Uint8Array | undefined
}

export class KeyValues implements KeyValuesView {
  /** What no view shares. Everything else must be copied before a write. */
  private readonly own = new Set<Page | Bucket>()

  constructor(
    private readonly pages: Page[] = NO_PAGES.slice(),
    public size = 0,
  ) {}

  get(key: string): Uint8Array | undefined {
    return this.bucket(bucketOf(key)).get(key)
  }

  set(key: string, value: Uint8Array): void {
    const bucket = this.writableBucket(bucketOf(key))
    const before = bucket.size
    bucket.set(key, value)
    this.size += bucket.size - before
  }

  /** Replaces a value by a copy, also in the views that share it. Does nothing if the key has another value by now. */
  substitute(key: string, value: Uint8Array, copy: Uint8Array): void {
    if (copy === value) return
    const bucket = this.bucket(bucketOf(key))
    if (bucket.get(key) === value) bucket.set(key, copy)
  }

  /** @returns whether the key existed */
  delete(key: string): boolean {
    const number = bucketOf(key)
    if (!this.bucket(number).has(key)) return false
    this.writableBucket(number).delete(key)
    this.size--
    return true
  }

  view(): KeyValuesView {
    this.own.clear()
    return new KeyValues(this.pages.slice(), this.size)
  }

  *[Symbol.iterator](): Iterator<[string, Uint8Array]> {
    for (const page of this.pages) if (page !== NO_PAGE) for (const bucket of page) yield* bucket
  }

  private bucket(number: number): Bucket {
    return this.pages[number >>> PAGE_BITS]![number & (BUCKETS_PER_PAGE - 1)]!
  }

  private writableBucket(number: number): Bucket {
    const bucket = this.bucket(number)
    if (this.own.has(bucket)) return bucket
    const place = number >>> PAGE_BITS
    if (!this.own.has(this.pages[place]!)) this.own.add((this.pages[place] = this.pages[place]!.slice()))
    const copy = new Map(bucket)
    this.pages[place]![number & (BUCKETS_PER_PAGE - 1)] = copy
    this.own.add(copy)
    return copy
  }
}

/** FNV-1a over the key's UTF-16 code units. */
function bucketOf(key: string): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193)
  return (hash ^ (hash >>> 15)) & (BUCKETS - 1)
}
