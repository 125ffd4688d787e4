/** Which seed files a part gets, in which order, and what its loader reads. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { parseDescription } from '@shared/descriptions/parse'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { disclosureOf } from '../../../src-main/applications/loading/disclosure'
import { reviewedOf } from '../../../src-main/applications/loading/trust'
import { findPrograms } from '../../../src-main/applications/nodes/commands'
import { plainFileOf, seedFilesOf } from '../../../src-main/applications/nodes/seed-files'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

const using = (db: string): string =>
  `system: 1\nname: T\nrequests: { home: GET / }\nservices:\n  db: { ${db} }\n  web: { run: node a, env: { A: "\${db}" } }\n`

function folderWith(files: Record<string, string | Buffer>): string {
  const home = newFolder()
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true })
    writeFileSync(join(home, name), content)
  }
  return home
}

const filesOf = (seed: string, home: string) =>
  seedFilesOf(parseSystem(using(`use: mysql, seed: ${seed}`)).description!.services[0]!, home)

describe('a seed', () => {
  it('has its entries in their order, and the files of a folder by name', () => {
    const names = ['z.sql', 'init/2.sh', 'init/10.SQL.gz', 'init/README.md', 'init/._2.sh', 'init/old.sql/1.sql']
    const home = folderWith(Object.fromEntries(names.map((name) => [name, ''])))
    expect(filesOf('[z.sql, init]', home).map(({ path, extension }) => `${relative(home, path)} ${extension}`)).toEqual(
      ['z.sql .sql', 'init/10.SQL.gz .sql', 'init/2.sh .sh'],
    )
  })

  it.each([
    ['gone.sql', /The seed gone\.sql of db was not found/],
    ['data/rows.csv', /mysql loads files that end in \.sql, \.sh/],
    ['data', /The seed data of db has nothing to load/],
  ])('is refused with %s', (seed, problem) => {
    expect(() => filesOf(seed, folderWith({ 'data/rows.csv': '' }))).toThrow(problem)
  })

  it.each([
    ['use: nats-jetstream, seed: a.sql', "nats-jetstream can't load seed data"],
    ['use: mysql, seed: "${home}/a.sql"', "can't contain placeholders"],
    ['run: a, seed: a.sql', 'seed'],
  ])('is an error in { %s }', (db, problem) => {
    expect(parseSystem(using(db)).problems.map(({ message }) => String(message))).toEqual([
      expect.stringContaining(problem),
    ])
  })

  it('is shown in the question about trust, file by file', () => {
    const home = folderWith({ 'init/1.sql': '', 'init/2.sh': '' })
    const { description } = parseSystem(using('use: mysql, seed: init'))
    const items = disclosureOf({ description: description!, home, settings: {} }).flatMap((section) => section.items)
    expect(items.filter(({ name }) => name === 'db seed').map(({ text }) => relative(home, text))).toEqual([
      'init/1.sql',
      'init/2.sh',
    ])
  })

  it('needs a new answer when its folder gets another file', () => {
    const home = folderWith({ 'init/1.sql': '' })
    const text = using('use: mysql, seed: init')
    const reviewed = () =>
      reviewedOf({ file: join(home, 'a.yaml'), text, isShipped: false }, parseSystem(text).description!).text
    const before = reviewed()
    writeFileSync(join(home, 'init/README.md'), '')
    expect(reviewed()).toBe(before)
    writeFileSync(join(home, 'init/2.sh'), '')
    expect(reviewed()).not.toBe(before)
  })

  it.each([
    ['use: mongodb', []],
    ['use: mongodb, seed: a.js', ['mongosh']],
  ])('with { %s }, adds %j to the question about trust', (db, tools) => {
    const given = { description: parseSystem(using(db)).description!, home: folderWith({ 'a.js': '' }), settings: {} }
    const names = disclosureOf(given).flatMap(({ items }) => items.map(({ name }) => name))
    expect(names.filter((name) => /^mongo(?!d)/.test(name))).toEqual(tools)
  })

  it('needs only the programs of its own extensions', () => {
    const part = parseDescription(`system: 1
name: Burrow
nodes: 1
ports: [data]
programs: { burrow-shell: { get: Build it., for: [.js] } }
run: { burrow: node server.js }
loaders: { .txt: "node load.js \${file}", .js: sh load.sh }
offers: { url: "burrow://\${address}" }
`).description!
    const home = folderWith({ 'a.txt': '', 'a.js': '' })
    const programsFor = (seed: string) => () => {
      const parts = () => ({ burrow: { description: part, home } })
      const { description } = parseDescription(using(`use: burrow, seed: ${seed}`), parts)
      return findPrograms({ description: description!, home, settings: {} })
    }
    expect(programsFor('a.txt')).not.toThrow()
    expect(programsFor('a.js')).toThrow(/burrow-shell/)
  })
})

describe('a loader reads plain UTF-8 from a file that is', () => {
  const SQL = "INSERT INTO items VALUES ('茶');\n".repeat(5_000)
  const utf16 = Buffer.from(`\ufeff${SQL}`, 'utf16le')

  it.each<[string, string, string | Buffer]>([
    ['plain', 'a.sql', SQL],
    ['compressed', 'a.sql.gz', gzipSync(SQL)],
    ['marked as UTF-8', 'a.sql', `\ufeff${SQL}`],
    ['UTF-16', 'a.sql', utf16],
    ['UTF-16 in the other byte order, and compressed', 'a.sql.gz', gzipSync(Buffer.from(utf16).swap16())],
  ])('%s', async (_, name, content) => {
    const path = await plainFileOf(filesOf(name, folderWith({ [name]: content }))[0]!, newFolder())
    expect(path).toMatch(/\/a\.sql$/)
    expect(readFileSync(path, 'utf8') === SQL).toBe(true)
  })
})

describe('what an SQL file expects of the server', () => {
  it.each<[string, string, Record<string, string>]>([
    ['postgresql', 'create user Shop\n  with password \'a;\' in role r; CREATE ROLE "A b"', { NEW_USERS: 'shop,A b' }],
    ['postgresql', 'grant all on t to bob; GRANT a TO c, "D", public WITH ADMIN OPTION;', { OLD_USERS: 'bob,c,D' }],
    [
      'postgresql',
      'CREATE USER a; ALTER TABLE t OWNER TO a; ALTER VIEW v OWNER TO b;',
      { NEW_USERS: 'a', OLD_USERS: 'b' },
    ],
    ['postgresql', 'DO $x$ BEGIN; CREATE ROLE a; END $x$; GRANT ALL ON t TO a;', {}],
    ['postgresql', "COPY t (a) FROM stdin;\r\nit's\r\ncreate user a;\r\n\\.\r\nCREATE USER b;", { NEW_USERS: 'b' }],
    ['postgresql', "SELECT 'a\\', E'\\';\ncreate user a;'; -- ; create user b\nCREATE USER MAPPING FOR c SERVER d", {}],
    ['postgresql', '\\connect a\nCREATE DATABASE orders;', { NEW_DATABASES: 'orders', OWN_DATABASES: 'orders' }],
    ['postgresql', 'DROP DATABASE orders; CREATE DATABASE orders;', { OWN_DATABASES: 'orders' }],
    ['mysql', "CREATE USER shop IDENTIFIED BY 'a', 'B'@'10.%';", { NEW_USERS: '`shop`@`%`,`B`@`10.%`' }],
    ['mysql', "CREATE DATABASE /*!32312 IF NOT EXISTS*/ `a`; INSERT INTO t VALUES ('\\';\ncreate user a;');", {}],
    ['mysql', 'DELIMITER //\nDO 1 //\nDELIMITER ;\nCREATE USER a;', { NEW_USERS: '`a`@`%`' }],
    ['mysql', "# it's\nCREATE SCHEMA `Orders`;", { NEW_DATABASES: 'Orders', OWN_DATABASES: 'Orders' }],
  ])('%s: %j', (dialect, sql, expected) => {
    const script = inRoot('resources', 'systems', 'parts', 'sql-seed.mjs')
    const print = [process.execPath, '-p', 'JSON.stringify(process.env)']
    const output = execFileSync(process.execPath, [
      script,
      dialect,
      join(folderWith({ 'a.sql': sql }), 'a.sql'),
      ...print,
    ])
    const lists = Object.entries<string>(JSON.parse(String(output))).flatMap(([name, list]) =>
      /^(?:NEW|OWN|OLD)_(?:USERS|DATABASES)$/.test(name) && list ? [[name, list.replaceAll('\n', ',')]] : [],
    )
    expect(Object.fromEntries(lists)).toEqual(expected)
  })
})
