import { expect, it } from 'vitest'
import { withSendable } from '@shared/descriptions/description'
import { parseDescription } from '@shared/descriptions/parse'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import { workloadOf } from './named-setup'

const REQUESTS = `requests:
  view: GET /
  change: { http: POST /password, json: { password: "\${env.FAULTLINE_TEST_UNSET}" }, weight: 0 }
  reset: { http: POST /reset, keep: job, weight: 0 }
  undo: { http: "POST /jobs/\${job}/undo", weight: 0 }`

const mixOf = (...names) => [{ mix: Object.fromEntries(names.map((name) => [name, 1])) }]
const prepared = (...names) => workloadOf(REQUESTS, { loads: mixOf(...names) }).requests.map(({ name }) => name)

it('a request with the weight 0 needs its variables only if a mix names it', () => {
  expect(prepared('view')).toEqual(['view'])
  expect(() => prepared('change')).toThrow('FAULTLINE_TEST_UNSET')
  const { description } = parseDescription(`system: 1\nname: T\nservices: { web: { run: a } }\n${REQUESTS}`)
  expect(usedVariables(withSendable(description))).toEqual([])
  expect(usedVariables(withSendable(description, mixOf('change')))).toEqual(['FAULTLINE_TEST_UNSET'])
})

it('a request with the weight 0 is not sent for the value that another one needs', () => {
  expect(() => prepared('undo')).toThrow('The request undo needs reset, which has weight: 0')
  expect(prepared('undo', 'reset')).toEqual(['view', 'reset', 'undo'])
})
