/** What the kernel's tables of containers show. The rows have the form that Linux prints. */
import { describe, expect, it } from 'vitest'
import { directTrafficOf, socketsIn } from '../../../../src-main/applications/compose/sockets'

const [LISTEN, ESTABLISHED, SYN_SENT, TIME_WAIT, UNCONNECTED] = ['0A', '01', '02', '06', '07']
const ANY = '0.0.0.0:0'

/** @param mapped an IPv4 address on an IPv6 socket */
function end(text, mapped) {
  const [address, port] = text.split(':')
  const words = Buffer.from(address.split('.').map(Number)).swap32().toString('hex').toUpperCase()
  const prefix = !mapped ? '' : address === '0.0.0.0' ? '0'.repeat(24) : `${'0'.repeat(16)}FFFF0000`
  return `${prefix}${words}:${Number(port).toString(16).toUpperCase().padStart(4, '0')}`
}

const table = (rows = [], mapped = false) =>
  [
    '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode',
    ...rows.map(
      ([local, remote, state]) => `   0: ${end(local, mapped)} ${end(remote, mapped)} ${state} 0:0 0:0 0 0 0 7`,
    ),
  ].join('\n')

const socketsWith = ({ tcp, tcp6, udp, unix = '', datagrams = [0, 0] }) =>
  socketsIn({
    tcp: table(tcp),
    tcp6: table(tcp6, true),
    udp: table(udp),
    udp6: '',
    unix,
    snmp: `Udp: InDatagrams NoPorts InErrors OutDatagrams\nUdp: ${datagrams[0]} 0 0 ${datagrams[1]}\n`,
  })

const [WEB, DB, AMBASSADOR] = ['172.18.0.2', '172.18.0.3', '172.18.0.9']
const LISTENER = ['0.0.0.0:5432', ANY, LISTEN]

const foundWith = (web, db) =>
  directTrafficOf([
    { node: 'web1', service: 'web', addresses: [WEB], sockets: socketsWith(web) },
    { node: 'db', service: 'db', addresses: [DB], sockets: socketsWith(db) },
  ]).map(({ kind, link }) => `${kind} ${link}`)

describe('the ports of a container', () => {
  it('are those that others can reach, without Docker’s resolver and the sockets of UDP clients', () => {
    const tcp = [
      ['127.0.0.11:32871', ANY, LISTEN],
      ['127.0.0.1:3000', ANY, LISTEN],
      ['127.0.0.1:80', ANY, LISTEN],
      [`${WEB}:9000`, ANY, LISTEN],
      [`${WEB}:40000`, `${DB}:5432`, ESTABLISHED],
    ]
    const udp = ['127.0.0.11:5353', '0.0.0.0:8125', '0.0.0.0:45000'].map((local) => [local, ANY, UNCONNECTED])
    expect(socketsWith({ tcp, tcp6: [['0.0.0.0:80', ANY, LISTEN]], udp })).toMatchObject({
      ports: [80, 9000],
      loopbackPorts: [3000],
      udpPorts: [8125],
    })
  })
})

describe('traffic that passes no link', () => {
  it('is not claimed for connections through an ambassador, for attempts, or for a UDP port that gets nothing', () => {
    const web = [
      [`${WEB}:40000`, `${AMBASSADOR}:5432`, ESTABLISHED],
      [`${WEB}:40001`, `${DB}:5432`, SYN_SENT],
    ]
    const db = [LISTENER, [`${DB}:5432`, `${AMBASSADOR}:41000`, ESTABLISHED]]
    const udp = [['0.0.0.0:443', ANY, UNCONNECTED]]
    expect(foundWith({ tcp: web }, { tcp: db, udp, datagrams: [8, 8] })).toEqual([])
  })

  it('is found once for an open connection, in the direction of the call', () => {
    const web = { tcp: [[`${WEB}:40000`, `${DB}:5432`, ESTABLISHED]] }
    expect(foundWith(web, { tcp: [LISTENER, [`${DB}:5432`, `${WEB}:40000`, ESTABLISHED]] })).toEqual(['tcp web->db'])
  })

  it('is found for a closed connection that only the server remembers, on its IPv6 socket', () => {
    expect(foundWith({}, { tcp6: [LISTENER, [`${DB}:5432`, `${WEB}:40000`, TIME_WAIT]] })).toEqual(['tcp web->db'])
  })

  it('is found for UDP, also if only the receiver shows it', () => {
    const db = { udp: [['0.0.0.0:8125', ANY, UNCONNECTED]], datagrams: [9, 4] }
    expect(foundWith({ udp: [[`${WEB}:40000`, `${DB}:8125`, ESTABLISHED]] }, db)).toEqual(['udp web->db'])
    expect(foundWith({}, db)).toEqual(['udp db'])
  })

  it('is found for the Unix socket of another container, but not for an own one with the same path', () => {
    const listener = '00000000ff0dfac7: 00000002 00000000 00010000 0001 01 5600367 /run/db.sock\n'
    const accepted = '0000000082562d22: 00000003 00000000 00000000 0001 03   479 /run/db.sock\n'
    expect(foundWith({ unix: accepted }, { unix: listener })).toEqual(['unix web->db'])
    expect(foundWith({ unix: listener + accepted }, { unix: listener })).toEqual([])
  })
})
