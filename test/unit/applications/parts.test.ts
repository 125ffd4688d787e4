/** All that Faultline knows of a part stands in the part's file. */
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { draftDescription } from '@shared/drafts/draft'
import { parseDescription } from '@shared/descriptions/parse'
import { shippedParts, systemPath } from '../../../src-main/applications/loading/read-system'
import { readTextFile } from '../../../src-main/files/text-files'

const using = (name: string) => `system: 1
name: T
services:
  web: { run: ./web, env: { URL: "\${queue.url}" } }
  queue: { use: ${name} }
requests: { home: GET / }
`

describe('the parts that ship', () => {
  it.each(Object.keys(shippedParts()))('%s has no problem, and offers a URL', (name) => {
    expect(parseDescription(readTextFile(systemPath(name, ''))).problems).toEqual([])
    expect(parseDescription(using(name), shippedParts).problems).toEqual([])
  })

  it.each(['names', 'images', 'programs', 'schemes'] as const)('share none of their %s', (list) => {
    const all = Object.values(shippedParts()).flatMap((part) => part?.description.knownAs?.[list] ?? [])
    expect(all).toEqual([...new Set(all)])
  })

  it.each([
    ['redis', 'valkey'],
    ['postgres', 'postgresql'],
    ['pg', 'postgresql'],
    ['PostgreSQL', 'postgresql'],
    ['MariaDB', 'mysql'],
    ['mongo', 'mongodb'],
    ['patroni', 'postgresql-patroni'],
    ['sentinel', 'valkey-sentinel'],
    ['redis-sentinel', 'valkey-sentinel'],
    ['nats', 'nats-jetstream'],
  ])('take `use: %s` for %s', (written, name) => {
    const { description, problems } = parseDescription(using(written), shippedParts)
    expect(problems).toEqual([])
    expect(description!.services).toEqual(parseDescription(using(name), shippedParts).description!.services)
  })
})

describe('a part that no code knows', () => {
  const FILE = `system: 1
name: Burrow
nodes: 1
ports: [amqp]
values: { user: guest }
run: { burrow: "burrowd --port \${amqp.port}" }
offers: { url: "amqp://\${user}@\${address}" }
knownAs:
  names: [warren]
  images: [burrow]
  programs: [burrowd]
  schemes: [amqp*]
  port: 5672
  service: queue
  user: [BURROW_USER, BURROW_ADMIN]
`
  const parts = () => ({ burrow: { description: parseDescription(FILE).description!, home: '' } })
  const servicesOf = (text: string) =>
    parse(draftDescription('T', [{ name: 'input', text, folder: '.', read: () => null }], parts).text).services

  it('can be used, also by its other name', () => {
    expect(parseDescription(using('burrow'), parts).problems).toEqual([])
    expect(parseDescription(using('warren'), parts).problems).toEqual([])
  })

  it('replaces its image, with the user that the variables name', () => {
    const services = servicesOf(`services:
  mq: { image: "example.org:5000/team/burrow:3", environment: { BURROW_ADMIN: shop } }
  ui: { image: burrow-ui }
`)
    expect(services).toEqual({ mq: { use: 'burrow', user: 'shop' }, ui: { at: '' } })
  })

  it('replaces its program, and is reached at its usual port', () => {
    expect(servicesOf('web: ./web --queue amqp://localhost\nmq: /usr/bin/burrowd\n')).toEqual({
      web: { run: './web --queue amqp://${mq}' },
      mq: { use: 'burrow' },
    })
  })

  it('is added for a URL that nothing serves', () => {
    expect(servicesOf('web: ./web --queue amqps://localhost\n').queue).toEqual({ use: 'burrow' })
  })

  it('is refused if its file has an error', () => {
    const { problems } = parseDescription(using('burrow'), () => ({ burrow: null }))
    expect(problems.map(({ message }) => String(message))).toEqual(['the part burrow is not available here'])
  })
})
