// Every suggestion that can be applied with one click really corrects its problem. The plans are those with known
// mistakes.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { applyEdit } from '@shared/yaml/edit'
import { fixOf } from '@shared/plan/editing/fix'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const folder = new URL('bad/', import.meta.url).pathname
const plans = readdirSync(folder).flatMap((name) => {
  const text = readFileSync(`${folder}${name}`, 'utf8').replace(/^#.*\^ (error|warning): .*\n/gm, '')
  return text.split(/^---\n/m).map((plan, index): [string, string] => [`${name} ${index + 1}`, plan])
})

it('each fix removes its problem', () => {
  const failed: string[] = []
  let fixes = 0
  for (const [name, plan] of plans) {
    for (const problem of parsePlan(plan, noDescriptions).problems) {
      const fix = fixOf(plan, problem)
      if (!fix) continue
      fixes++
      const left = parsePlan(applyEdit(plan, fix), noDescriptions).problems
      const isLeft = left.some(({ path, message }) => path === problem.path && message === problem.message)
      if (isLeft || left.some(({ message }) => message.english.startsWith('this is not valid YAML')))
        failed.push(`${name}: ${problem.path}: ${problem.message} → ${problem.suggestion}`)
    }
  }
  expect(failed).toEqual([])
  expect(fixes).toBeGreaterThan(150)
})
