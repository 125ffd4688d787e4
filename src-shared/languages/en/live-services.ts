/** Texts about services while they run: the map, and the tables of requests and links. */
import { duration } from './numbers'

export const liveServices = {
  map: 'Services',
  users: 'users',
  requests: 'Requests',
  links: 'Links',
  recent: 'last 2 s',
  caption: 'Requests and calls that ended in the last 2 s. Those that still wait, or never connect, are not included.',
  request: 'Request',
  good: 'Good',
  median: 'Median',
  error: 'Error',
  late: (limitMs: number | null) => (limitMs ? `over ${duration(limitMs)}` : 'too slow'),
  link: 'Link',
  traffic: 'Traffic',
  failed: 'Failed',
  givenUp: 'Given up',
  perRequest: 'Links show calls or bytes for each request of a user.',
}
