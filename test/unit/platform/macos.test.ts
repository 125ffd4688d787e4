/** Reading the output of Apple's tools. The samples follow the format strings in their sources. */
import { expect, it } from 'vitest'
import { isLoopback } from '../../../src-main/lab/platform/addresses'
import { parseLsofSockets } from '../../../src-main/lab/platform/macos/lsof'
import { timeIn, unusedIn } from '../../../src-main/lab/platform/macos/machine'
import { statesIn, usageIn } from '../../../src-main/lab/platform/macos/processes'

it('reads the states of processes, and leaves out zombies', () => {
  const states = statesIn(`\
  501     1   501 Ts   ??       Tue Mar  3 09:15:02 2026     valkey-server   
98765   501   400 S+   ttys003  Fri Mar 13 19:05:00 2026     Code Helper (GPU
  502   501   501 Z    ??       Tue Mar  3 09:15:03 2026     sh              
`)
  expect([...states]).toMatchObject([
    [501, { name: 'valkey-server', isStopped: true, startTime: 'Tue Mar 3 09:15:02 2026', hasTerminal: false }],
    [98_765, { name: 'Code Helper (GPU', isStopped: false, parent: 501, session: 400, hasTerminal: true }],
  ])
})

it('reads CPU time, whose minutes go beyond an hour', () => {
  expect([...usageIn('  501   0:00.07   2048\n  502 125:07.31  20480\n')]).toEqual([
    [501, { cpuMs: 70, rssBytes: 2 * 2 ** 20 }],
    [502, { cpuMs: 7_507_310, rssBytes: 20 * 2 ** 20 }],
  ])
})

it('reads sockets of both families, and tells which other computers can reach', () => {
  const fields =
    'p7 f3 n*:80 TST=LISTEN TQR=0 f4 n[::1]:81 TST=LISTEN f5 n*:* TST=CLOSED p8 f3 n[::1]:50123->[::1]:81 TST=SYN_SENT'
  const sockets = parseLsofSockets(fields.replaceAll(' ', '\n'))
  expect(sockets).toMatchObject([
    { pid: 7, port: 80, remotePort: 0, state: 'LISTEN' },
    { pid: 7, port: 81, remotePort: 0, state: 'LISTEN' },
    { pid: 8, port: 50_123, remoteAddress: '[::1]', remotePort: 81, state: 'SYN_SENT' },
  ])
  expect(sockets.map(({ address }) => isLoopback(address))).toEqual([false, true, true])
})

it('reads the time of the last wake, which is 0 before the first sleep', () => {
  expect(timeIn('{ sec = 1772529302, usec = 250000 } Tue Mar  3 09:15:02 2026')).toBe(1_772_529_302_250)
  expect([timeIn('{ sec = 0, usec = 0 } Thu Jan  1 00:00:00 1970'), timeIn('')]).toEqual([0, 0])
})

it('finds the shared memory that nobody has attached', () => {
  const listing = `\
T     ID     KEY        MODE       OWNER    GROUP NATTCH  CPID  LPID
Shared Memory:
m  65536 0x0052e2c1 --rw-------      ada    staff      0    812    830
m 131073 0x0052e2c2 --rw-------      ada    staff     10    900      0
`
  expect(unusedIn(listing)).toEqual([{ id: '65536', creator: 812 }])
})
