/**
 * Finds faults by everyday words, by their names here and in other tools, and by what they do. Window and command line
 * use the same search.
 */
import { translated } from '../../languages/translated'
import { catalogue, type CatalogueFault } from './catalogue'
import { faultMeantBy, faultOf } from './index'

export interface FoundFaults {
  /** the best matches first; all faults if nothing was typed */
  faults: CatalogueFault[]
  /** the node that the search names, as in `kill leader`; null = none */
  target: 'leader' | 'follower' | null
}

const ALL: readonly CatalogueFault[] = catalogue()

/** Words that say whom a fault hits, not what happens. */
const TARGETS: Readonly<Record<string, 'leader' | 'follower'>> = {
  leader: 'leader',
  primary: 'leader',
  master: 'leader',
  follower: 'follower',
  replica: 'follower',
  secondary: 'follower',
}
const FILLERS = ['a', 'an', 'the', 'of', 'on', 'to', 'my', 'is', 'gets', 'and']

export function searchFaults(search: string): FoundFaults {
  const characters = search.match(/\p{Script=Han}/gu)
  if (characters) return searchInChinese(characters, search)
  const words = search
    .toLowerCase()
    .split(/[^\p{L}\d%]+/u)
    .filter((word) => word !== '' && !FILLERS.includes(word))
  if (words.length === 0) return { faults: [...ALL], target: null }
  const named = words.filter((word) => Object.hasOwn(TARGETS, word))
  const effect = words.filter((word) => !named.includes(word))
  const whole = matches(words)
  // "kill leader" names a fault and its target, but "move leader" and "leader" are about leadership.
  const found = whole.length > 0 || effect.length === 0 ? whole : matches(effect)
  const meant = found.length > 0 ? null : faultMeantBy(search)
  return {
    faults: meant === null ? found : ALL.filter(({ fault }) => fault === meant),
    target: TARGETS[named[0] ?? ''] ?? null,
  }
}

/** Returns the faults whose names or effects have all the characters, those with the same words first. */
function searchInChinese(characters: readonly string[], search: string): FoundFaults {
  const words = characters.join('')
  const ranked = ALL.map((fault) => {
    const texts = [...fault.everyday, fault.help].map(translated)
    const rank = texts.includes(words)
      ? 0
      : texts.some((text) => text.includes(words))
        ? 1
        : texts.some((text) => characters.every((one) => text.includes(one)))
          ? 2
          : null
    return { fault, rank }
  })
  const role = /leader|follower/i.exec(search)?.[0].toLowerCase() as 'leader' | 'follower' | undefined
  return {
    faults: ranked
      .filter(({ rank }) => rank !== null)
      .toSorted((a, b) => a.rank! - b.rank!)
      .map(({ fault }) => fault),
    target: role ?? (/主/.test(search) ? 'leader' : null),
  }
}

/** Returns the faults that all words apply to. The one of that name comes first, then those with the words in a name. */
function matches(words: readonly string[]): CatalogueFault[] {
  const ranked = ALL.map((fault) => {
    const { help, family, everyday } = fault
    const names = [fault.fault, ...everyday, ...faultOf(fault.fault).alsoCalled].map((name) =>
      String(name)
        .toLowerCase()
        .split(/[\s_-]+/),
    )
    const has = (known: readonly string[]) => words.every((word) => known.some((one) => isForm(word, one)))
    const isName = names.some((name) => has(name) && name.length === words.length)
    const rank = isName
      ? 0
      : names.some(has)
        ? 1
        : has(names.flat())
          ? 2
          : has([...names.flat(), family, ...String(help).toLowerCase().split(/\W+/)])
            ? 3
            : null
    return { fault, rank: fault.fault === words.join('-') ? -1 : rank }
  })
  return ranked
    .filter(({ rank }) => rank !== null)
    .toSorted((a, b) => a.rank! - b.rank!)
    .map(({ fault }) => fault)
}

/** Whether a typed word is the beginning of a known one, or another form of it: `crashes`, `slower`. */
const isForm = (typed: string, known: string): boolean =>
  known.startsWith(typed) ||
  (known.length > 2 && typed.startsWith(known) && /^(s|es|d|ed|r|er|ing)$/.test(typed.slice(known.length)))
