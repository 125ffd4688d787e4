/** What the lab's containers get in place of the user's volumes and mounted paths. */
import { type HostPath, planMounts, reachesEngine } from '@shared/descriptions/compose/mounts'
import type { ResolvedMount, ResolvedProject } from '@shared/descriptions/compose/resolved'
import { describe, expect, it } from 'vitest'

/** Reads the short form of a mount. */
function mount(short: string): ResolvedMount {
  const [source, target, options = ''] = short.split(':')
  if (target === undefined) return { type: 'volume', target: source! }
  const flags = { read_only: options.includes('ro'), ...(options.includes('z') && { bind: { selinux: 'z' } }) }
  return { type: source!.startsWith('/') ? 'bind' : 'volume', source: source!, target, ...flags }
}

/** A path is a folder, unless its name says otherwise. `/link` leads to `/p`. */
const lookAt = (path: string): HostPath => ({
  path: path.replace(/^\/link/, '/p').replace(/^\/to-root$/, '/'),
  kind: path.includes('absent')
    ? 'missing'
    : path.endsWith('.conf')
      ? 'file'
      : path.endsWith('.pipe')
        ? 'special'
        : 'folder',
})

function plan(services: Record<string, string[]>, { empty = [], volumes = {} } = {}) {
  const entries = Object.entries(services).map(([key, mounts]) => [key, { volumes: mounts.map(mount) }])
  const project: ResolvedProject = { name: 'shop', services: Object.fromEntries(entries), volumes }
  return planMounts(project, Object.keys(services), {
    lookAt,
    hasSocket: (folder) => folder.endsWith('/sockets'),
    empty,
    dataFolder: '/home/me/.faultline',
  })
}

const only = (short: string) => plan({ web: [short] }).services['web']![0]

describe('a volume', () => {
  const volumes = { named: { name: 'mine' }, outer: { name: 'theirs', external: true } }

  it('is a new one of the lab, whatever its name', () => {
    const { services } = plan({ web: ['named:/a:ro', 'outer:/b', '/c'] }, { volumes })
    expect(services['web']!.map(({ kind }) => kind)).toEqual(['volume', 'volume', 'private'])
  })

  it('stays the user’s only if it is external and no service writes to it', () => {
    const kinds = (other: string) => plan({ web: ['outer:/a:ro'], api: [other] }, { volumes }).services['web']![0]
    expect(kinds('outer:/b:ro')).toMatchObject({ kind: 'external', name: 'theirs' })
    expect(kinds('outer:/b')).toMatchObject({ kind: 'volume' })
  })
})

describe('a mounted path', () => {
  it.each([
    ['/p/static:/s:ro', 'read-only'],
    ['/var/run/docker.sock:/var/run/docker.sock:ro', 'engine'],
    ['/p/events.pipe:/e', 'special'],
    ...['/', '/to-root', '/proc', '/sys/fs/cgroup', '/dev', '/dev/shm', '/var/run', '/var/lib/docker'].map((path) => [
      `${path}:/host`,
      'system',
    ]),
  ])('%s stays the user’s own (%s)', (short, reason) => {
    expect(only(short!)).toMatchObject({ kind: 'host', reason })
  })

  it.each(['/p/data:/d', '/p/app.conf:/a', '/etc/localtime:/etc/localtime', '/run/media/me/p:/p', '/device:/d'])(
    '%s is copied, since it is writable',
    (short) => expect(only(short)).toMatchObject({ kind: 'copy', below: '.' }),
  )

  it('that is read-only is copied too if the engine would create it, relabel it, or create a mount point in it', () => {
    expect(only('/p/absent:/a:ro')).toMatchObject({ kind: 'copy', copy: { kind: 'missing' } })
    expect(only('/p/static:/a:ro,z')).toMatchObject({ kind: 'copy' })
    expect(plan({ web: ['/p:/app:ro', '/app/absent'] }).copies).toHaveLength(1)
    expect(plan({ web: ['/p:/app:ro', '/app/there'] }).copies).toEqual([])
  })

  it.each(['/var/run/postgresql', '/run/mysqld', '/p/sockets'])(
    '%s is copied even if read-only, for its sockets',
    (path) => {
      expect(only(`${path}:/s:ro`)).toMatchObject({ kind: 'copy' })
    },
  )

  it.each(['/run/media/me/p', '/run/resolve/resolv.conf'])('%s is not taken for a server’s folder', (path) => {
    expect(only(`${path}:/s:ro`)).toMatchObject({ kind: 'host', reason: 'read-only' })
  })

  it('that is read-only stays the user’s own around a part that is written, unless that part is missing', () => {
    const { copies, services } = plan({ files: ['/home/me:/srv:ro'], db: ['/home/me/p/data:/data'] })
    expect(copies).toMatchObject([{ path: '/home/me/p/data' }])
    expect(services['files']).toMatchObject([
      { kind: 'host' },
      { kind: 'copy', copy: copies[0], written: { target: '/srv/p/data', read_only: true } },
    ])
    expect(plan({ web: ['/p:/app:ro', '/p/data:/app/data'] }).services['web']).toHaveLength(2)
    expect(plan({ web: ['/p:/app:ro', '/p/absent:/data'] }).copies).toMatchObject([{ path: '/p' }])
  })

  it('shares one copy with the paths around and inside it, also through a link or read-only', () => {
    const { copies, services } = plan({
      web: ['/p/public/uploads:/u:ro'],
      cdn: ['/link/public:/www', '/p/public-too:/other:ro'],
      job: ['/p/public/uploads/absent/new:/n:ro'],
    })
    expect(copies).toEqual([
      { path: '/p/public', kind: 'folder', empty: [], mounted: ['uploads', '.', 'uploads/absent/new'] },
    ])
    expect(Object.values(services).flat()).toMatchObject([
      { below: 'uploads' },
      { below: '.' },
      { kind: 'host' },
      { below: 'uploads/absent/new' },
    ])
  })

  it('is copied without what is listed as empty, and without Faultline’s data', () => {
    const { copies } = plan({ web: ['/home/me:/h'], db: ['/p/pg/data:/d'] }, { empty: ['/home/me/big', '/link/pg'] })
    expect(copies.map(({ empty }) => empty)).toEqual([['big', '.faultline'], ['.']])
  })

  it('is copied without a folder that every service covers with another mount', () => {
    const web = ['/p:/app/', '/app/node_modules']
    expect(plan({ web }).copies[0]!.empty).toEqual(['node_modules'])
    expect(plan({ web, job: ['/p:/app'] }).copies[0]!.empty).toEqual([])
    expect(plan({ web, job: ['/p/node_modules/x:/x:ro'] }).copies[0]!.empty).toEqual([])
  })

  it('lets the project reach the engine only if it is the engine’s socket', () => {
    expect(reachesEngine(plan({ web: ['/run/user/1000/podman/podman.sock:/s'] }))).toBe(true)
    expect(reachesEngine(plan({ web: ['/p:/app'] }))).toBe(false)
  })
})
