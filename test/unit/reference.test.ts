/**
 * The files that are generated from declarations are up to date. `UPDATE_REFERENCE=1 npm run test:unit reference.test`
 * rewrites them.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { inRoot } from '../../src-main/setup/places.mjs'
import { faultsPage, liveMetricList, metricList } from '../reference/faults-page'
import { descriptionShape, planShape } from '../reference/formats'
import { keysPage } from '../reference/keys-page'
import { partsTable } from '../reference/parts-table'
import { schemaOf } from '../reference/schema'
import { verbsPage } from '../reference/verbs-page'

const [plan, description] = [planShape(), descriptionShape()]

/** A whole file, or the parts of a page between `<!-- begin NAME -->` and `<!-- end -->`. */
const generated: Record<string, string | Record<string, string>> = {
  'handbook/reference/verbs.md': { verbs: await verbsPage() },
  'handbook/reference/plan-keys.md': { keys: keysPage(plan) },
  'handbook/reference/description-keys.md': { keys: keysPage(description) },
  'handbook/reference/faults.md': { metrics: liveMetricList('en'), faults: faultsPage('en') },
  'handbook/zh/reference/faults.md': { metrics: liveMetricList('zh'), faults: faultsPage('zh') },
  'handbook/reference/plan-sections.md': { metrics: metricList('en') },
  'handbook/zh/reference/plan-sections.md': { metrics: metricList('zh') },
  'handbook/reference/parts.md': { parts: partsTable('en') },
  'handbook/zh/reference/parts.md': { parts: partsTable('zh') },
  'schemas/plan.schema.json': schemaOf('Faultline plan', plan),
  'schemas/description.schema.json': schemaOf('Faultline system description', description),
}

it.each(Object.keys(generated))('resources/%s is up to date', (name) => {
  const file = inRoot('resources', name)
  const [text, content] = [readFileSync(file, 'utf8'), generated[name]!]
  const wanted = typeof content === 'string' ? content : Object.entries(content).reduce(withPart, text)
  if (process.env['UPDATE_REFERENCE'] === '1') writeFileSync(file, wanted)
  else expect(text, 'UPDATE_REFERENCE=1 npm run test:unit reference.test updates the file').toBe(wanted)
})

function withPart(page: string, [name, part]: [string, string]): string {
  const marked = new RegExp(`(?<=<!-- begin ${name} -->\n).*?(?=<!-- end -->)`, 's')
  expect(page, `the place of ${name}`).toMatch(marked)
  return page.replace(marked, () => part)
}
