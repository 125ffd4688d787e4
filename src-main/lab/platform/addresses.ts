/** Tells where the address of an open socket leads. */
import type { OpenSocket } from './platform'

/** Whether only this computer can reach an address: 127.x.x.x, also written as IPv6, or ::1. */
export const isLoopback = (address: string): boolean => /^(?:127\.|\[::1\]|\[::ffff:127\.)/.test(address)

/** Whether the other end of a connection is on this computer. */
export const endsHere = ({ address, remoteAddress }: OpenSocket): boolean =>
  isLoopback(remoteAddress) || remoteAddress === address
