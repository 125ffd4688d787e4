/** What the window shows of a description before it runs. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'

const folder = newFolder()
const data = dataFolder({ FAULTLINE_DATA: join(folder, 'data') })
const file = join(folder, 'ours.yaml')

const description = (program: string): string => `system: 1
name: Orders
ports: [http]
programs: { ${program.split(' ')[0]}: "Install it with: apt install orders." }
run: { server: { n1: "${program} --first", else: "${program}" } }
client: { write: { http: "PUT /\${key}", ok: "^200" } }
`
const entry = () => systemEntryOf('./ours.yaml', folder, data)

it('says how to get a program that is missing', () => {
  writeFileSync(file, description('no-such-server'))
  expect(entry()).toMatchObject({
    name: 'Orders',
    file,
    missing: { remedy: 'Install it with: apt install orders.' },
  })
  expect(systemEntryOf('./ours.yaml', folder, data, { nodes: [], settings: {} }).runs[0]!.items).toEqual([
    { name: 'server (n1)', text: 'no-such-server --first' },
    { name: 'server (n2, n3)', text: 'no-such-server' },
  ])
  writeFileSync(file, description('node'))
  expect(entry().missing).toBeNull()
})

it('accepts only the commands that a person has seen, and asks again after a change', () => {
  writeFileSync(file, description('node'))
  const { version, isTrusted } = entry()
  expect(isTrusted).toBe(false)
  trustVersion(file, version, data)
  expect(entry().isTrusted).toBe(true)
  writeFileSync(file, description('node --inspect'))
  expect(entry().isTrusted).toBe(false)
  expect(() => trustVersion(file, version, data)).toThrow('has changed since you reviewed it')
})
