/** Names of the descriptions in `resources/systems`, so that a plan can be checked without the file system. */
export const SHIPPED_SYSTEMS = [
  'api-behind-haproxy',
  'bookshop',
  'http-service',
  'nats-jetstream',
  'postgresql-patroni',
  'shop',
  'shop-valkey-postgresql',
  'ticket-shop',
  'valkey-sentinel',
] as const
export type ShippedSystem = (typeof SHIPPED_SYSTEMS)[number]
