/** Which container engine the user's settings choose. Nothing here connects to one. */
import { createHash } from 'node:crypto'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { chosenAddress, environmentFor, usualAddresses } from '../../../../src-main/lab/containers/address'
import { folderWith } from '../../../folder'

afterEach(() => vi.unstubAllEnvs())

const idOf = (context: string): string => createHash('sha256').update(context).digest('hex')

/** Returns a home folder with Docker's contexts `desktop`, `build` and `secure`. */
function homeWith(currentContext: string): string {
  const hosts = { desktop: 'unix:///desktop.sock', build: 'ssh://me@build.invalid', secure: 'tcp://build.invalid:2376' }
  const contexts = Object.entries(hosts).map(([Name, Host]) => [
    `.docker/contexts/meta/${idOf(Name)}/meta.json`,
    JSON.stringify({ Name, Endpoints: { docker: { Host, SkipTLSVerify: false } } }),
  ])
  return folderWith({
    ...Object.fromEntries(contexts),
    [`.docker/contexts/tls/${idOf('secure')}/docker/ca.pem`]: '',
    '.docker/config.json': JSON.stringify({ currentContext }),
  })
}

describe('the chosen engine', () => {
  it.each([
    ['FAULTLINE_ENGINE', { FAULTLINE_ENGINE: '/own.sock', DOCKER_HOST: 'unix:///host.sock' }, 'unix:///own.sock'],
    ['DOCKER_HOST', { DOCKER_HOST: 'unix:///host.sock', DOCKER_CONTEXT: 'build' }, 'unix:///host.sock'],
    ['a DOCKER_HOST without a scheme', { DOCKER_HOST: 'localhost:2375' }, 'tcp://localhost:2375'],
    ['the current context', { CONTAINER_HOST: 'unix:///podman.sock' }, 'unix:///desktop.sock'],
    ['CONTAINER_HOST', { DOCKER_CONTEXT: 'default', CONTAINER_HOST: 'unix:///podman.sock' }, 'unix:///podman.sock'],
  ])('is that of %s, which comes before the later choices', (_, env, endpoint) => {
    expect(chosenAddress({ HOME: homeWith('desktop'), ...env })).toEqual({ endpoint })
  })

  it('is none without settings, with unreadable ones, and for the ssh of Podman’s own machine', () => {
    expect(chosenAddress({ HOME: folderWith({}) })).toBeNull()
    expect(chosenAddress({ HOME: folderWith({ '.docker/config.json': '{' }) })).toBeNull()
    const CONTAINER_HOST = 'ssh://core@127.0.0.1:50123/run/user/501/podman/podman.sock'
    expect(chosenAddress({ HOME: homeWith('default'), CONTAINER_HOST })).toBeNull()
  })

  it.each([
    ['build', { DOCKER_CONTEXT: 'build' }],
    ['tcp://build.invalid:2375', { DOCKER_HOST: 'tcp://build.invalid:2375' }],
    ['tcp://127.0.0.1.invalid', { DOCKER_HOST: 'tcp://127.0.0.1.invalid' }],
    ['ssh://me@build.invalid', { CONTAINER_HOST: 'ssh://me@build.invalid' }],
  ])('on another computer (%s) is refused until FAULTLINE_ENGINE names it', (name, settings) => {
    const env = { HOME: homeWith('default'), ...settings }
    expect(() => chosenAddress(env)).toThrow(
      expect.objectContaining({
        code: 'missing',
        message: expect.stringContaining('is on another computer'),
        remedy: expect.stringContaining(`FAULTLINE_ENGINE=${name}`),
      }),
    )
    expect(chosenAddress({ ...env, FAULTLINE_ENGINE: name }).endpoint).toContain('.invalid')
  })

  it('is refused if its context does not exist', () => {
    expect(() => chosenAddress({ HOME: homeWith('gone') })).toThrow('no context named “gone”')
  })
})

it('the usual places have the sockets of Colima and Podman, with Docker’s first', () => {
  const HOME = folderWith({ 'run/podman/podman.sock': '', '.colima/default/docker.sock': '' })
  const found = usualAddresses({ HOME, XDG_RUNTIME_DIR: `${HOME}/run` }).map(({ endpoint }) => endpoint)
  expect(found.filter((endpoint) => endpoint.includes(HOME))).toEqual([
    `unix://${HOME}/.colima/default/docker.sock`,
    `unix://${HOME}/run/podman/podman.sock`,
  ])
})

it('Compose gets the same engine, with its certificates, whatever the shell has chosen', () => {
  const HOME = homeWith('default')
  for (const name of ['DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_TLS_VERIFY']) vi.stubEnv(name, 'of the shell')
  const choiceFor = (env: object) => {
    const variables = Object.entries(environmentFor(chosenAddress({ HOME, ...env })))
    return Object.fromEntries(variables.filter(([name]) => /^DOCKER_(HOST|CONTEXT|TLS|CERT)/.test(name)))
  }
  expect(choiceFor({ FAULTLINE_ENGINE: 'desktop' })).toEqual({ DOCKER_HOST: 'unix:///desktop.sock' })
  expect(choiceFor({ FAULTLINE_ENGINE: 'secure' })).toEqual({ DOCKER_CONTEXT: 'secure' })
  const tls = { DOCKER_HOST: 'tcp://localhost:2376', DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: '/certs' }
  expect(choiceFor(tls)).toEqual(tls)
})
