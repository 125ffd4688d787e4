import { parseDescription } from '@shared/descriptions/parse'
import { expect, it } from 'vitest'
import { shippedParts } from '../../../src-main/applications/loading/read-system'
import { usualPortRemedies } from '../../../src-main/applications/trial/usual-ports'

function remedies(output, calls = '') {
  const text = `system: 1\nname: x\nservices:\n  web: { run: ./web${calls} }\n  db: { use: mysql }\nrequests: { a: { to: web, http: GET / } }`
  const { services } = parseDescription(text, shippedParts).description
  return usualPortRemedies(services[0], services, output).join()
}

it('suggests a fixed port to a service that looks for a part at its usual one', () => {
  expect(remedies('Error: connect ECONNREFUSED 127.0.0.1:3306')).toContain('add calls: { db: 3306 }')
})

it('suggests none for another port or host, or if the link has that port already', () => {
  expect(remedies('ECONNREFUSED 127.0.0.1:33060, db.example:3306, 3306 rows')).toBe('')
  expect(remedies('ECONNREFUSED 127.0.0.1:3306', ', calls: { db: 3306 }')).toBe('')
})
