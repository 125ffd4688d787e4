import { parseDescription } from '@shared/descriptions/parse'
import {
  readServiceForm,
  serverPartsOf,
  withoutRequest,
  withoutService,
  withPart,
  withRequestInLoad,
  withServiceForm,
} from '@shared/drafts/adjusting'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { shippedParts } from '../../../src-main/applications/loading/read-system'

const TEXT = `# of the user
system: 1
name: Shop
services:
  web:
    run: node web.js # starts it
    env:
      VERSION: 1.10
  jobs: { run: node jobs.js, port: none, ready: { logs: started } }
requests:
  # TODO Replace this: it is a sample.
  home: { to: web, http: GET / }
  # Not sent: its method is DELETE. Remove \`weight: 0\` to add it to the mix.
  wipe:
    to: web
    http: DELETE /orders
    weight: 0
`
const errorsIn = (text) => parseDescription(text, shippedParts).problems.filter(({ severity }) => severity === 'error')
const changed = (text, service, values) =>
  withServiceForm(text, service, { ...readServiceForm(text, service), ...values })

describe('the form of a service', () => {
  it('shows values as they are written, and changes nothing by itself', () => {
    expect(readServiceForm(TEXT, 'web')).toMatchObject({ port: '', env: [{ name: 'VERSION', value: '1.10' }] })
    expect(readServiceForm(TEXT, 'jobs')).toMatchObject({ port: 'none', ready: null })
    for (const service of ['web', 'jobs']) expect(changed(TEXT, service, {})).toBe(TEXT)
  })

  it('writes a port, a health check and variables, and takes them back', () => {
    const env = ['no', '007', 'a: b # c', '{"a": 1}', '', '500'].map((value, index) => ({ name: `V${index}`, value }))
    const text = changed(TEXT, 'web', { port: '3000', ready: 'GET /health', env })
    expect(errorsIn(text)).toEqual([])
    expect(parse(text).services.web).toMatchObject({ port: 3000, ready: 'GET /health' })
    expect(readServiceForm(text, 'web').env).toEqual(env)
    expect(changed(text, 'web', { port: '', ready: '', env: [] })).toBe(TEXT.replace(/ +env:\n.*\n/, ''))
  })

  it('gives a container an entry only while it has a value', () => {
    const starter = 'system: 1\ncompose: compose.yaml\n'
    const text = changed(starter, 'web', { env: [{ name: 'TIMEOUT_MS', value: '500' }] })
    expect(parse(text).services).toEqual({ web: { env: { TIMEOUT_MS: 500 } } })
    expect(changed(text, 'web', { env: [] })).toBe(starter)
  })

  it.each(serverPartsOf(shippedParts))('links to a new $use by its variable, or by a fixed port', (part) => {
    const { text, name, variable } = withPart(TEXT, part, ['web', 'jobs', 'db'])
    for (const values of [{ env: [variable] }, { calls: { [name]: '16379' } }]) {
      const { description } = parseDescription(changed(text, 'web', values), shippedParts)
      expect(description?.services[0].calls.map(({ to }) => to)).toEqual([name])
    }
    expect(name).not.toBe('db')
    expect(withoutService(text, name)).toBe(TEXT)
  })
})

describe('a request', () => {
  it('is removed with its comment, and the last one with its section', () => {
    const text = withoutRequest(TEXT, 'wipe')
    expect(text).toBe(TEXT.slice(0, TEXT.indexOf('  # Not sent')))
    expect(withoutRequest(TEXT, 'home')).not.toContain('TODO')
    expect(withoutRequest(text, 'home')).toBe(TEXT.slice(0, TEXT.indexOf('requests:')))
  })

  it('joins the load without the comment that says it is not sent', () => {
    const text = withRequestInLoad(TEXT, 'wipe', true)
    expect(parse(text).requests.wipe).toEqual({ to: 'web', http: 'DELETE /orders' })
    expect(text).not.toContain('Not sent')
  })

  it('leaves the load, also if it is written as one text', () => {
    expect(parse(withRequestInLoad(TEXT, 'home', false)).requests.home.weight).toBe(0)
    const short = withRequestInLoad('requests:\n  view: GET /orders/${id}\n', 'view', false)
    expect(parse(short).requests.view).toEqual({ http: 'GET /orders/${id}', weight: 0 })
  })
})
