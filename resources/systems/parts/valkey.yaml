# One Valkey or Redis server, for `use: valkey`.
system: 1
name: Valkey
nodes: 1
ports: [data]
speaks: redis
programs:                         # or: a program that takes the same arguments
  valkey-server: { or: redis-server, get: "On Debian and Ubuntu: apt install redis-server. On macOS: brew install valkey. Elsewhere: micromamba create -n valkey -c conda-forge valkey-server, then add the bin folder of that environment to PATH." }
  valkey-cli: { or: redis-cli, for: [.redis, .txt], get: "On Debian and Ubuntu: apt install redis-tools. Elsewhere, it comes with the server." }
settings:
  persistent: [no, yes]           # no: a restart empties it, as it does a cache
  appendfsync: [everysec, always, no]   # when a persistent server syncs its file; always = before each answer
  maxMemory: 256MiB
  eviction: [allkeys-lru, noeviction, volatile-lru, allkeys-lfu]
files:
  valkey.conf: |
    bind 127.0.0.1
    port ${data.port}
    save ""
    appendonly ${persistent}
    appendfsync ${appendfsync}
    maxmemory ${maxMemory.bytes}
    maxmemory-policy ${eviction}
run:
  valkey: valkey-server valkey.conf
ready:
  - { send: "PING\r\n", ok: '^\+PONG' }
loaders:
  .redis: &load sh "${home}/valkey-seed.sh" ${data.port} ${file}
  .txt: *load
offers:
  url: redis://${address}
knownAs:                          # in the files of other tools
  names: [redis]
  images: [redis, valkey]
  programs: [redis-server, valkey-server]
  schemes: [redis, valkey]
  port: 6379
  service: cache
