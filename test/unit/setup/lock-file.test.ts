/**
 * package-lock.json must work on every platform and with every registry. npm silently omits platform packages that its
 * registry lacks, and installing then fails on other platforms. Entries may also name a private registry.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'

interface Entry {
  dependencies?: Record<string, string>
  optionalDependencies?: Record<string, string>
  peerDependencies?: Record<string, string>
  peerDependenciesMeta?: Record<string, { optional?: boolean }>
  resolved?: string
  dev?: boolean
  devOptional?: boolean
}
type Packages = Record<string, Entry>

/** Returns one line per problem. */
function lockProblems({ packages }: { packages: Packages }): string[] {
  return Object.entries(packages).flatMap(([place, { optionalDependencies = {}, resolved = '' }]) => {
    const missing = Object.keys(optionalDependencies).filter((name) => !isFound(packages, place, name))
    const host = /^https?:\/\/([^/]+)/.exec(resolved)?.[1]
    return [
      ...missing.map((name) => `${place || 'the project'} may need ${name}, which has no entry`),
      ...(host === undefined || host === 'registry.npmjs.org' ? [] : [`${place} is bound to ${host}`]),
    ]
  })
}

/** Searches like Node: in each node_modules folder from the package upwards. */
function isFound(packages: Packages, from: string, name: string): boolean {
  for (let place = from; ;) {
    if (`${place === '' ? '' : `${place}/`}node_modules/${name}` in packages) return true
    if (place === '') return false
    const above = place.lastIndexOf('/node_modules/')
    place = above < 0 ? '' : place.slice(0, above)
  }
}

it('has no problem now', () => {
  expect(lockProblems(JSON.parse(readFileSync(inRoot('package-lock.json'), 'utf8')))).toEqual([])
})

it('the project names the peers of its libraries, since electron-builder leaves other peers out of the desktop app', () => {
  const { packages } = JSON.parse(readFileSync(inRoot('package-lock.json'), 'utf8')) as { packages: Packages }
  const peers = Object.values(packages)
    .filter(({ dev, devOptional }) => !dev && !devOptional)
    .flatMap(({ peerDependencies = {}, peerDependenciesMeta = {} }) =>
      Object.keys(peerDependencies).filter(
        (name) => !name.startsWith('@types/') && !peerDependenciesMeta[name]?.optional,
      ),
    )
  expect(peers.filter((name) => !(name in packages['']!.dependencies!))).toEqual([])
})

it('finds an optional package in any node_modules folder that Node searches', () => {
  expect(
    lockProblems({
      packages: {
        '': {},
        'node_modules/a': { optionalDependencies: { 'a-linux': '1', 'a-darwin': '1' } },
        'node_modules/a-linux': {},
        'node_modules/a/node_modules/a-darwin': {},
        'node_modules/a/node_modules/b': { optionalDependencies: { 'b-linux': '1' } },
        'node_modules/a/node_modules/b-linux': {},
      },
    }),
  ).toEqual([])
})

it('reports a missing optional package at any depth', () => {
  expect(
    lockProblems({
      packages: {
        '': {},
        'node_modules/a/node_modules/b': { optionalDependencies: { 'b-darwin': '1' } },
        'node_modules/c/node_modules/b-darwin': {},
      },
    }),
  ).toEqual(['node_modules/a/node_modules/b may need b-darwin, which has no entry'])
})

it('reports an entry that names a private registry', () => {
  expect(
    lockProblems({
      packages: {
        '': {},
        'node_modules/a': { resolved: 'https://npm.example.org/a.tgz' },
        'node_modules/b': { resolved: 'https://registry.npmjs.org/b.tgz' },
      },
    }),
  ).toEqual(['node_modules/a is bound to npm.example.org'])
})
