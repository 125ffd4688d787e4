/** A third party without bugs. It keeps its data in a file of its own format, which Faultline can't read. */
import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { serve } from './serve.mjs'

const file = process.env.DATA_FILE
const data = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { contact: { email: 'ann@example.com' } }

function store(name, value) {
  data[name] = value
  writeFileSync(file, JSON.stringify(data))
  return value
}

const createOnce = (name, fields) => data[name] ?? store(name, { id: randomUUID(), ...fields })

serve({
  'POST /charge': ({ key, amount }) => createOnce(`charge ${key}`, { amount }),
  'POST /shipments': ({ reference, city }) => createOnce(`shipment ${reference}`, { city }),
  'PUT /contacts/1': ({ email }) => store('contact', { email }),
  'GET /contacts/1': () => data.contact,
  'POST /markdown': ({ source }) => ({ html: `<p>${source}</p>` }),
  'POST /taxes': ({ net }) => ({ request_id: randomUUID(), tax: net * 0.2 }),
  'POST /graphql': () => ({ data: { products: [{ name: 'Tea' }] } }),
  'GET /recommendations': () => ({ items: ['Cup', 'Kettle'], model: 'v2' }),
})
