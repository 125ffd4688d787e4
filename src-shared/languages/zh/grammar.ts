/** The ways to put texts together. */
import type * as en from '../en/grammar'
import { listsIn } from '../lists'

export const listed = listsIn('zh')

/** Sets a Latin name apart from the Chinese words around it. */
export const spaced = (name: string): string => name.replace(/^(?=\w)|(?<=\w)$/g, ' ')

/** The same for a name that begins a sentence. */
export const leading = (name: string): string => spaced(name).trimStart()

export const grammar: typeof en.grammar = {
  and: (texts) => listed(texts),
  or: (texts) => listed(texts, 'or'),
  series: (texts) => texts.join('、'),
  clauses: (texts) => texts.join('，'),
  separate: (texts) => texts.join('；'),
  sentences: (texts) =>
    texts.reduce((all, next) => (all === '' || /[。！？]$/.test(all) ? all + next : `${all} ${next}`), ''),
  lines: (texts) => texts.join('\n'),
  labelled: (name, text) => `${name}：${text}`,
  quoted: (text) => `“${text}”`,
  noted: (text, note) => `${text}（${note}）`,
  verbatim: (text) => text,
}
