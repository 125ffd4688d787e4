/**
 * Numbers as people type them, in every field of a plan: without a unit, with separators of thousands, with a decimal
 * comma.
 * Each is read as the only thing that it can mean, or refused. Each correction that is offered is valid, and means what
 * was typed.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Node } from 'yaml'
import { applyEdit, setValue } from '@shared/yaml/edit'
import { fixesOf } from '@shared/plan/editing/fix'
import { conditionMetric } from '@shared/plan/expectations/condition'
import { metricNames } from '@shared/plan/expectations/metrics'
import { catalogue } from '@shared/plan/faults/catalogue'
import { outlineOf, parsePlan } from '@shared/plan/parse'
import type { Field } from '@shared/yaml/field'
import { choicesOf } from '@shared/yaml/nearest'
import { readYaml } from '@shared/yaml/yaml'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseCondition } from '@shared/yaml/condition'
import { systemFor } from './system-for'

const SETTINGS = readFileSync(new URL('every-setting.yaml', import.meta.url), 'utf8')
const FAULTS = catalogue()
  .filter(({ fault }) => systemFor(fault) === 'faultline')
  .map(({ example }, index) => `  - ${example.replace('at: 2s', `at: ${2 + 5 * index}s`)}\n`)
  .join('')
const PLAN = `${SETTINGS}timeline:\n${FAULTS}`

/** What one of each unit is, in the unit of the field's values. */
const UNITS: Record<string, Record<string, number>> = {
  duration: { µs: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000 },
  size: { B: 1, KB: 1000, KiB: 1024, MB: 1e6, MiB: 1_048_576 },
  rate: { '/s': 1, '/min': 1 / 60 },
  throughput: { 'B/s': 1, 'KB/s': 1000, 'MB/s': 1e6 },
  percentage: { '%': 0.01 },
  factor: { x: 1 },
  integer: { '': 1 },
}

/** Each number as typed, and everything that it can mean. */
const NUMBERS: [string, number[]][] = [
  ['2', [2]],
  ['40', [40]],
  ['250', [250]],
  ['3000', [3000]],
  ['0.3', [0.3]],
  ['0.999', [0.999]],
  ['2.5', [2.5]],
  ['2,5', [2.5]],
  ['1.000', [1000, 1]],
  ['1,000', [1000, 1]],
  ['1 000', [1000]],
  ["1'000", [1000]],
  ['12.125', [12_125, 12.125]],
  ['1.000.000', [1_000_000]],
  ['1,234.5', [1234.5]],
]

const near = (a: number, b: number): boolean => Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(a))

type Reading = ReturnType<Field<number>['read']>

/** typed text → its node in a plan, because parsing takes most of the time */
const nodes = new Map<string, Node>()

/** Reads a value as it stands in a plan. */
function readAs(field: Field<number>, typed: string): Reading {
  const node = nodes.get(typed) ?? (readYaml(`{ value: ${typed} }`)!.get('value', true) as Node)
  nodes.set(typed, node)
  return field.read(node)
}

const fields = [...outlineOf(PLAN, noDescriptions)!.source.values].filter(([, { kind }]) =>
  Object.hasOwn(UNITS, kind),
) as [string, Field<number>][]

it('knows every kind of value', () => {
  expect(parsePlan(PLAN, noDescriptions).problems.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(fields.length).toBeGreaterThan(120)
})

/** A correction can also be the nearest value that is allowed, if the message says so. */
const namesLimit = (message: string): boolean => /is (less|more) than|only (whole|multiples)/.test(message)

it('reads numbers as they are meant, or suggests values that are valid and mean what was typed', () => {
  const wrong: string[] = []
  let suggested = 0
  for (const [path, field] of fields) {
    const units = UNITS[field.kind]!
    for (const [number, meanings] of NUMBERS) {
      for (const unit of new Set(['', ...Object.keys(units)])) {
        const typed = `${number}${unit}`
        const factors = unit === '' ? Object.values(units) : [units[unit]!]
        const possible = meanings.flatMap((meaning) => [
          ...factors.map((factor) => meaning * factor),
          ...(field.kind === 'percentage' && unit === '' ? [meaning] : []),
        ])
        const isMeant = (reading: Reading): boolean => reading.ok && possible.some((one) => near(one, reading.value))
        const reading = readAs(field, typed)
        if (reading.ok) {
          const isClear =
            meanings.length === 1 ||
            (['duration', 'percentage', 'factor'].includes(field.kind) && !number.includes(','))
          if (!isClear || !isMeant(reading)) wrong.push(`${path}: ${typed} was read as ${reading.value}`)
          continue
        }
        for (const choice of choicesOf(reading.suggestion)) {
          suggested++
          const corrected = readAs(field, choice)
          if (!corrected.ok || !(isMeant(corrected) || namesLimit(reading.message)))
            wrong.push(`${path}: ${typed} → ${choice}: ${reading.message}`)
        }
      }
    }
  }
  expect(wrong.slice(0, 40)).toEqual([])
  expect(suggested).toBeGreaterThan(2000)
})

it.each(['1,000', '0.3'])('each correction of %s can be applied in the text of a plan', (typed) => {
  const wrong: string[] = []
  for (const [path, field] of fields) {
    const set = setValue(SETTINGS, path, typed)
    if (path.startsWith('timeline') || 'refused' in set) continue
    const text = applyEdit(SETTINGS, set.edit)
    const problem = parsePlan(text, noDescriptions).problems.find(
      (one) => one.path === path && one.severity === 'error',
    )
    const reading = readAs(field, typed)
    if (reading.ok || !problem) continue
    const fixes = fixesOf(text, problem)
    if (fixes.length !== choicesOf(reading.suggestion).length)
      wrong.push(`${path}: ${problem.message} → ${problem.suggestion}`)
    for (const { edit } of fixes) {
      const left = parsePlan(applyEdit(text, edit), noDescriptions).problems.find(
        (one) => (one.path === path && one.message === problem.message) || one.path === '',
      )
      if (left) wrong.push(`${path}: ${problem.message} → ${left.message}`)
    }
  }
  expect(wrong).toEqual([])
})

it('each suggested condition is valid, for every metric', () => {
  const typed = ['99', '0.3', '1,000', '2,5', '150%', '2,000ms', '1.000/s', '=> 99', '>= 99', 'soon'].flatMap(
    (value) => [value, `<= ${value}`],
  )
  const wrong = metricNames.flatMap((metric) =>
    typed.flatMap((text) => {
      const reading = parseCondition(text, conditionMetric(metric))
      const choices = reading.ok ? [] : choicesOf(reading.suggestion)
      return choices
        .filter((choice) => !parseCondition(choice.replaceAll('"', ''), conditionMetric(metric)).ok)
        .map((choice) => `${metric}: ${text} → ${choice}`)
    }),
  )
  expect(wrong).toEqual([])
})
