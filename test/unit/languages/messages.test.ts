/** A message keeps its id and values on its way, is English in JSON, and is shown in the language of the reader. */
import { afterEach, expect, it, vi } from 'vitest'
import { message } from '@shared/languages/message'
import { isMessage, Message, packed, unpacked } from '@shared/languages/text'
import { fromColumn, fromJson, toColumn, toJson } from '../../../src-main/store/json'

/** Loads the modules as a process in this language does. */
async function processIn(language: string) {
  vi.resetModules()
  vi.stubEnv('FAULTLINE_LANG', language)
  return { ...(await import('@shared/languages/translated')), ...(await import('@shared/languages/message')) }
}

afterEach(() => {
  vi.resetModules() // other files share the modules in English
  vi.unstubAllEnvs()
})

const nested = ({ grammar, numbers, archive }: typeof message) =>
  grammar.labelled(archive.file.absent, grammar.and([numbers.duration(125_000), numbers.share(0.995)]))

it('is shown in Chinese down to its lists and numbers, after the database and another process', async () => {
  const stored = fromJson(toJson({ reasons: [nested(message)] }))
  const sent = unpacked(structuredClone(JSON.parse(JSON.stringify(packed(stored)))))
  expect((await processIn('zh')).translated(sent.reasons[0])).toBe('不存在：2 分钟 5 秒和99.50%')
})

it('is the same whatever language the process has that makes it', async () => {
  const made = nested((await processIn('zh')).message)
  expect(toJson(made)).toBe(toJson(nested(message)))
  expect((await processIn('en')).translated(made)).toBe('it does not exist: 2:05 min and 99.50 %')
})

it('is its English text in JSON, also after it was stored', () => {
  const reason = message.archive.file.absent
  expect(JSON.stringify([{ reason }, fromJson(toJson({ reason }))])).toBe(
    '[{"reason":"it does not exist"},{"reason":"it does not exist"}]',
  )
})

it('leaves the words of users and the sentences of earlier versions as they are', async () => {
  const { translated } = await processIn('zh')
  expect(translated('it does not exist')).toBe('it does not exist')
  expect(translated(message.archive.plans.unknown('it does not exist'))).toBe('没有计划“it does not exist”。')
})

it.each(['archive.gone', 'archive.file', 'constructor', 'archive.file.absent.length', '__proto__.toString'])(
  'shows its stored English text if this version has no entry %s',
  async (id) => {
    expect((await processIn('zh')).translated(new Message(id, [1], 'as it was'))).toBe('as it was')
  },
)

it('finds an entry whose name contains a dot, a dash or an index', async () => {
  const { translated } = await processIn('zh')
  const all = (part: unknown): Message[] =>
    isMessage(part) ? [part] : typeof part === 'object' ? Object.values(part!).flatMap(all) : []
  const lost = all(message).filter(({ $message }) => translated(new Message($message, [], 'LOST')) === 'LOST')
  expect(lost.map(({ $message }) => $message)).toEqual([])
})

it('is told from a plain sentence in a column of its own', () => {
  for (const sentence of ['stopped', '42', 'null', '{"a":1}', '']) expect(fromColumn(toColumn(sentence))).toBe(sentence)
  expect(fromColumn(toColumn(message.archive.file.absent))).toBeInstanceOf(Message)
})

it('is found without copying what holds none', () => {
  const record = { samples: [1, NaN, { node: 'n1' }], bytes: new Uint8Array(2), reason: message.archive.file.absent }
  const copy = packed(record)
  expect([copy.samples === record.samples, copy.bytes === record.bytes, copy === record]).toEqual([true, true, false])
})
