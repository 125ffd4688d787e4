// Nine seconds of a real run of `resources/scenarios/01-partial-partition/plan.yaml`, variant `bad`. The cut begins
// after 4 s.
import { expect, it } from 'vitest'
import { diagnose } from '../../../src-main/judge/diagnosis/diagnose'
import type { Observed } from '../../../src-main/judge/diagnosis/observed'
import observed from './half-failed-switch.json'

it('recognises a half-failed switch from the nodes’ reports about each other', () => {
  const { incidents } = diagnose(observed as Observed)
  expect(incidents.flatMap(({ findings }) => findings)).toMatchObject([
    { cause: 'partition', nodes: [], links: ['n1->n3', 'n3->n1'], detail: 'only n2 reaches all nodes', fromMs: 4_000 },
  ])
})
