/** Which file an address serves, what each window may call, where it opens, and which Node runs the engine. */
import { sep } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type Channel, contract } from '@shared/api/contract'
import { mayCall } from '../../../src-main/desktop/access'
import { locatePage } from '../../../src-main/desktop/pages'
import { engineRuntime } from '../../../src-main/desktop/runtime'
import { placeApart, placeWindow, SIZE_DEFAULT } from '../../../src-main/desktop/window-state'
import { stepZoom, zoomFactor } from '../../../src-main/desktop/zoom'

describe('the custom protocol', () => {
  const root = `${sep}app${sep}renderer`
  it('serves known types from its own folder', () => {
    expect(locatePage('app://lab/', root)).toEqual({
      path: `${root}${sep}index.html`,
      type: 'text/html; charset=utf-8',
    })
    expect(locatePage('app://lab/assets/a.js?v=1', root)?.type).toMatch(/javascript/)
  })
  it.each([
    'app://lab/..%2f..%2fsecret.js',
    'app://lab/secret.js%00.html',
    'app://other/index.html',
    'file:///etc/passwd',
    'app://lab/data.db',
    'app://lab/%',
    'nonsense',
  ])('refuses %s', (address) => expect(locatePage(address, root)).toBeNull())
  it('refuses a folder whose name only starts like its own', () => {
    expect(locatePage('app://lab/..%2frenderer-evil%2fx.js', root)).toBeNull()
  })
})

describe('the zoom', () => {
  it('for presenting is the largest at which a drill fits, and never shrinks the page', () => {
    const sizes = [
      [1920, 1050],
      [1280, 1400],
      [1024, 640],
    ] as const
    expect(sizes.map(([width, height]) => zoomFactor('presenting', { width, height }))).toEqual([1.5, 1.25, 1])
  })
  it('steps from any factor to one that the settings accept', () => {
    expect([stepZoom.in(1.37), stepZoom.out(1.37), stepZoom.in(1.0999), stepZoom.in(4)]).toEqual([1.5, 1.25, 1.25, 4])
  })
})

describe('the game master’s window', () => {
  const channels = (Object.keys(contract) as Channel[]).toSorted()
  const own = ['master:hide', 'master:move', 'master:scenarios', 'master:view']
  it('is the only one that may call the master’s channels', () => {
    expect(channels.filter((channel) => !mayCall('main', channel))).toEqual(own)
  })
  it('may otherwise only follow the run and report errors', () => {
    const allowed = channels.filter((channel) => mayCall('master', channel))
    expect(allowed).toEqual(['app:error', 'engine:status', ...own, 'run:current'])
  })
  it('opens on another screen than the team’s window, if there is one', () => {
    const laptop = { x: 0, y: 0, width: 1200, height: 700 }
    const projector = { x: 1200, y: 0, width: 1920, height: 1080 }
    const centered = { x: 1520, y: 140, ...SIZE_DEFAULT }
    expect(placeApart(projector, [projector, laptop])).toEqual(laptop)
    expect(placeApart(laptop, [laptop, projector])).toEqual(centered)
    expect(placeApart(projector, [projector])).toEqual(centered)
  })
})

describe('the engine’s Node', () => {
  const env = { ELECTRON_RUN_AS_NODE: '1', NODE_OPTIONS: '--inspect', PATH: '/bin' }
  it('is Electron itself, started as Node, if its version is new enough', () => {
    expect(engineRuntime(env, '24.11.0', '/electron', '/app')).toEqual({
      execPath: '/electron',
      env: { PATH: '/bin', ELECTRON_RUN_AS_NODE: '1' },
    })
  })
  it('is the one set by the user, without inherited Node options', () => {
    const named = { ...env, FAULTLINE_NODE_PATH: '/my/node' }
    expect(engineRuntime(named, '20.18.0', '/electron', '/app')).toEqual({
      execPath: '/my/node',
      env: { PATH: '/bin', FAULTLINE_NODE_PATH: '/my/node' },
    })
  })
  it('is missing if there is only an old Electron', () => {
    expect(engineRuntime(env, '20.18.0', '/electron', '/nowhere')).toBeNull()
  })
})

describe('the window position', () => {
  const saved = { x: 3000, y: 100, width: 1600, height: 900, maximized: false }
  it('is the saved one only if a screen still shows it', () => {
    expect(placeWindow(saved, [{ x: 0, y: 0, width: 1920, height: 1080 }])).toEqual(SIZE_DEFAULT)
    expect(placeWindow(saved, [{ x: 1920, y: 0, width: 1920, height: 1080 }])).toMatchObject({ x: 3000, width: 1600 })
  })
})
