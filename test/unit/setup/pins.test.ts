// The manifest of external programs, and the folder for them.
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { cacheFolder, inRoot, platformName } from '../../../src-main/setup/places.mjs'
import { readPins } from '../../../src-main/setup/pins.mjs'

describe('the pins of external programs', () => {
  it('has the same versions as the Go modules', () => {
    const { toxiproxy, etcd } = readPins()
    expect(readFileSync(inRoot('resources', 'etcd', 'go.mod'), 'utf8')).toContain(
      `go.etcd.io/etcd/server/v3 v${etcd.version}\n`,
    )
    expect(readFileSync(inRoot('resources', 'toxiproxy', 'go.mod'), 'utf8')).toContain(
      `require github.com/Shopify/toxiproxy/v2 v${toxiproxy.version}\n`,
    )
    expect(toxiproxy.release).toContain(`/v${toxiproxy.version}/`)
  })
  it('has no missing or malformed value', () => {
    const like = (pattern: RegExp): unknown => expect.stringMatching(pattern)
    const version = like(/^\d+\.\d+\.\d+$/)
    const sum = like(/^[0-9a-f]{64}$/)
    expect(readPins()).toEqual({
      toxiproxy: {
        version,
        goPackage: like(/^[\w.]+\/\S+$/),
        goVersionVariable: like(/^\S+\.\w+$/),
        release: like(/^https:\/\//),
        sha256: { 'linux-amd64': sum, 'linux-arm64': sum, 'darwin-amd64': sum, 'darwin-arm64': sum },
      },
      etcd: { version },
      electronBuilder: { version },
      electronSubstitute: {
        version,
        platform: like(/^\w+-\w+$/),
        npmPackage: like(/^(@[\w-]+\/)?[\w-]+@\d+\.\d+\.\d+$/),
        sha512: like(/^[A-Za-z0-9+/]{86}==$/),
        archive: like(/\.zip$/),
        archiveFolder: like(/./),
        archiveExecutable: like(/./),
      },
    })
  })
})

describe('the cache', () => {
  it('is in XDG_CACHE_HOME, unless that is a relative path', () => {
    expect(cacheFolder({ XDG_CACHE_HOME: '/c' }, 'linux', '/home/a')).toBe('/c/faultline')
    expect(cacheFolder({ XDG_CACHE_HOME: 'c' }, 'linux', '/home/a')).toBe('/home/a/.cache/faultline')
  })
  it('is in the cache folder of the platform otherwise', () => {
    expect(cacheFolder({}, 'darwin', '/Users/a')).toBe('/Users/a/Library/Caches/faultline')
    expect(cacheFolder({ LOCALAPPDATA: '/local' }, 'win32', '/Users/a')).toBe('/local/faultline/Cache')
  })
})

it('platforms have the names of the release assets', () => {
  expect(platformName('linux', 'x64')).toBe('linux-amd64')
  expect(platformName('darwin', 'arm64')).toBe('darwin-arm64')
  expect(platformName('win32', 'x64')).toBe('windows-amd64')
})
