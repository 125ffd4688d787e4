# NATS JetStream: a stream that one server or several keep, used as a key-value store.
system: 1
name: NATS JetStream
nodes: 3
ports: [client, cluster, monitor]
programs:
  nats-server:
    get: "On Debian and Ubuntu: apt install nats-server. On macOS: brew install nats-server. Elsewhere, and for a newer version: https://github.com/nats-io/nats-server/releases"
    since: { syncInterval: 2.10.0 }
settings:
  replicas: 3                     # servers that keep the stream: 1, 3 or 5
  syncInterval: [default, always] # default: files are synced every two minutes; always: after each write
values:
  routes: { others: "nats://${cluster.public}" }
files:
  nats.conf: |
    server_name: ${id}
    listen: "${client}"
    client_advertise: "${client.public}"
    http: "${monitor}"
    jetstream {
      store_dir: "${dir}/data"
      include sync-${syncInterval}.conf
    }
    cluster {
      name: lab
      listen: "${cluster}"
      advertise: "${cluster.public}"
      routes: [${routes}]
    }
  # Versions before 2.10 refuse the key sync_interval, so the default leaves it out.
  sync-default.conf: "# no sync_interval"
  sync-always.conf: "sync_interval: always"
run:
  server: nats-server -c nats.conf
  stream: { n1: "node ${home}/nats-client.mjs create ${client} ${replicas}" }
ready:
  - { port: monitor, http: GET /healthz, ok: "^200" }
status:                           # the server that leads the stream
  port: monitor
  http: GET /jsz?accounts=true&streams=true
  leader: '"stream_detail".*"leader": "${id}"'
  follower: '"server_id"'
knownAs: { names: [nats] }
offers:                           # for services that use it
  url: nats://${address}
  servers: { all: "nats://${client}" }
client:
  port: client
  program: node ${home}/nats-client.mjs
  copies: 1
  atOnce: 200
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, in: power-cut, settings: { syncInterval: always } }
