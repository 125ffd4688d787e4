/**
 * Opens a document with its badge, one line and its main picture. The window, HTML and PDF draw it like that. Terminal and
 * Markdown have no pictures, so they begin with the whole verdict.
 */
import { type Block, type Document, note, paragraph, present, type Section, type VerdictBlock } from './document'
import { widthOf } from './words/width'

/** The characters that a row of the smallest window holds. A character of the badge is wider than one of the line. */
const ROW_CHARACTERS = 105
const BADGE_CHARACTER = 1.5

/** Returns the first line of a verdict that fits beside its badge, or else the last. */
export function chooseLine({ headline, sentence, lines = [] }: VerdictBlock): string {
  const room = ROW_CHARACTERS - BADGE_CHARACTER * widthOf(headline)
  return lines.find((line) => widthOf(line) <= room) ?? lines.at(-1) ?? sentence
}

const PICTURES: readonly Block['kind'][] = ['timeline', 'map', 'plot', 'sequence', 'waterfalls']

/**
 * Takes the verdict and the first picture out of a document. The whole text of the verdict follows that picture.
 * @returns `opening` is empty if the verdict has no `lines`
 */
export function splitOpening(document: Document): { opening: Block[]; rest: Document } {
  const [first, ...others] = document.parts
  const verdict = first?.sections.flatMap(({ blocks }) => blocks).find((block) => block.kind === 'verdict')
  if (!first || !verdict?.lines) return { opening: [], rest: document }
  const pictures = document.parts.flatMap(({ sections }) => sections).flatMap(picturesIn)
  const [picture] = pictures
  // Of several findings, each keeps its diagram.
  const hasSiblings = first.sections.flatMap(picturesIn).filter(({ kind }) => kind === picture?.kind).length > 1
  const sections = first.sections
    .map((one) => {
      const isMoved = (block: Block): boolean =>
        block === verdict || (block === picture && !(one.isTitled && hasSiblings))
      return { ...one, blocks: one.blocks.filter((block) => !isMoved(block)) }
    })
    .filter(({ blocks }) => blocks.length > 0)
  const line = chooseLine(verdict)
  return {
    opening: present<Block>([{ ...verdict, sentence: line, end: '' }, picture, ...remainderOf(verdict, line)]),
    rest: { ...document, parts: [{ ...first, sections }, ...others] },
  }
}

const picturesIn = ({ blocks }: Section): Block[] => blocks.filter(({ kind }) => PICTURES.includes(kind))

/** Returns what the line has left out. */
function remainderOf({ sentence, end }: VerdictBlock, line: string): Block[] {
  const text = sentence.startsWith(line) ? sentence.slice(line.length).trim() : sentence
  return present([text !== '' && paragraph(text), end !== '' && note(end)])
}
