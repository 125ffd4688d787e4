/** The files of a check-up stand alone: the page has its map and films, and the Markdown fits into a comment. */
import { expect, it } from 'vitest'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { renderCheckup } from '../../../src-main/report/formats'
import { model } from '../report/model'
import { checkedUp, type Drawn } from './drawn'

const STUCK: Drawn = { values: { 'recovery.from_heal': 13_000 } }
const noPrinter = () => Promise.reject(new Error('no PDF'))
const only = ['payments-down', 'stock-down']
const { result } = await checkedUp('shop', (id) => (id === 'payments-down' ? STUCK : undefined), { only })

it('the page has the map, the advice and the film of a weakness, and names no run', async () => {
  const page = String(await renderCheckup(result, 'html', noPrinter, () => Promise.resolve(model)))
  expect(page).toMatch(/<figure class="map">[^]*What to do:[^]*<svg class="timeline"[^]*<iframe [^>]*srcdoc=/)
  expect(page).toMatch(/Content-Security-Policy" content="[^"]*script-src &#39;sha256-/)
  expect(page.replaceAll(/srcdoc="[^"]*"/g, '')).not.toContain(`>${result.weaknesses![0]!.run}<`)
})

it('the page does without a run that was deleted', async () => {
  const page = String(
    await renderCheckup(result, 'html', noPrinter, () =>
      Promise.reject(new FaultlineError('not-found', message.grammar.verbatim('gone'))),
    ),
  )
  expect(page).toContain('1 WEAKNESS')
  expect(page).not.toMatch(/<iframe|script-src/)
})

it('the Markdown of many weaknesses stays short, and says what it leaves out', async () => {
  const weaknesses = Array.from({ length: 40 }, () => result.weaknesses![0]!)
  const text = String(await renderCheckup({ ...result, weaknesses }, 'md', noPrinter, () => Promise.resolve(model)))
  expect(text).toMatch(/40 WEAKNESSES[^]*30 more follow below[^]*<details>[^]* more\b/)
  expect(text).toContain('**Reproduce:** `faultline')
  expect(text.length).toBeLessThan(9_000)
})

it('a symptom that several weaknesses share is put down to none of them', async () => {
  const own = { ...result.weaknesses![0]!, sentence: 'mailer exited.' }
  const textOf = async (...ids: string[]): Promise<string> => {
    const weaknesses = ids.map((id) => ({ ...own, id }))
    return String(await renderCheckup({ ...result, weaknesses }, 'md', noPrinter, () => Promise.resolve(model)))
  }
  expect(await textOf('died:mailer->payments')).toContain('Users notice')
  expect(await textOf('died:mailer->payments', 'died:orders->payments')).not.toContain('Users notice')
})
