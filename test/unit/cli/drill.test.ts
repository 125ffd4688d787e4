/** The commands of a drill in the terminal. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { findDrill } from '../../../src-main/cli/chosen-drill'
import { moveOf } from '../../../src-main/cli/verbs/drill'
import { inRoot } from '../../../src-main/setup/places.mjs'

it.each([
  ['declare', { kind: 'declare' }],
  ['metrics n1 fsync', { kind: 'look', at: 'metrics', node: 'n1' }],
  ['restart n2', { kind: 'act', action: 'restart', node: 'n2' }],
  ['stop-retries', { kind: 'act', action: 'stop-retries', node: '' }],
  ['suspect nothing', { kind: 'hypothesis', hypothesis: { causes: [], text: '' } }],
  [
    'suspect crash n3 and slow-disk n1, n2',
    {
      kind: 'hypothesis',
      hypothesis: {
        causes: [
          { cause: 'crash', nodes: ['n3'] },
          { cause: 'slow-disk', nodes: ['n1', 'n2'] },
        ],
        text: '',
      },
    },
  ],
])('understands "%s"', (line, move) => {
  expect(moveOf(line)).toEqual(move)
})

it.each([
  ['reboot n1', /"reboot" is not a command/],
  ['status', /Name a node, for example: status n1/],
  ['suspect slow-disc n1', /did you mean slow-disk\?/],
])('explains what is wrong with "%s"', (line, message) => {
  expect(() => moveOf(line)).toThrow(message)
})

describe('a recorded run', () => {
  const text = readFileSync(inRoot('resources/plans/leader-crash.yaml'), 'utf8')
  const archiveWith = (recorded: { text: string; drill: string | null }) => ({
    store: { hasRun: (id: string) => id === 'RUN' },
    planOf: () => recorded,
  })
  const asWritten = (plan: string): string => plan

  it('can be played, and what is shown before tells no fault', () => {
    const { brief } = findDrill('RUN', archiveWith({ text, drill: null }), asWritten)
    expect(JSON.stringify(brief)).not.toMatch(/crash|leader/i)
    expect(brief).toMatchObject({ service: 'Key-value store', nodes: 5 })
  })

  it('of a drill is the same drill, with time for a whole incident', () => {
    const cut = drillPlan(text, noDescriptions, 3)!.text.replace(/faults: [^,]+/, 'faults: 5s')
    const again = findDrill('RUN', archiveWith({ text: cut, drill: 'plan-0123456789ab' }), asWritten)
    expect(again.brief.id).toBe('plan-0123456789ab')
    expect(parsePlan(again.text, noDescriptions).plan!.phases.faultsMs).toBe(240_000)
  })

  it('is missing: the message names what there is', () => {
    expect(() => findDrill('RUN-2', archiveWith({ text, drill: null }), asWritten)).toThrow(
      'There is no drill, file or run "RUN-2".',
    )
  })
})
