# Valkey or Redis with Sentinel, which promotes a replica when the primary is down.
system: 1
name: Valkey with Sentinel
nodes: 3
ports: [data, sentinel]
programs:                         # or: a program that takes the same arguments
  valkey-server: { or: redis-server, get: "On Debian and Ubuntu: apt install redis-server redis-sentinel. On macOS: brew install valkey. Elsewhere: micromamba create -n valkey -c conda-forge valkey-server, then add the bin folder of that environment to PATH." }
  valkey-sentinel: { or: redis-sentinel, get: "On Debian and Ubuntu: apt install redis-sentinel. Elsewhere, it comes with valkey-server." }
  valkey-cli: { or: redis-cli, for: [.redis, .txt], get: "On Debian and Ubuntu: apt install redis-tools. Elsewhere, it comes with the server." }
settings:
  downAfter: 5s                   # a primary that is silent for so long is replaced
  failoverTimeout: 5s
  minReplicas: 0                  # a primary with fewer connected replicas refuses writes
  appendfsync: [everysec, always, no]   # when the append-only file is synced; always = before each answer
rules:
  - { is: nodes == 3, because: its quorum and its check for readiness count on three Sentinels }
values:
  follows: { n1: "", else: "replicaof 127.0.0.1 ${n1.data.public.port}" }
files:
  valkey.conf: |
    bind 127.0.0.1
    port ${data.port}
    replica-announce-ip 127.0.0.1
    replica-announce-port ${data.public.port}
    ${follows}
    appendonly yes
    appendfsync ${appendfsync}
    # By default, a primary waits 5 s for further replicas before it sends its data.
    repl-diskless-sync-delay 0
    min-replicas-to-write ${minReplicas}
    min-replicas-max-lag 2
  sentinel.conf: |
    bind 127.0.0.1
    port ${sentinel.port}
    sentinel announce-ip 127.0.0.1
    sentinel announce-port ${sentinel.public.port}
    sentinel monitor lab 127.0.0.1 ${n1.data.public.port} 2
    # Sentinel would find the replicas itself, but looks for them only every 10 s.
    sentinel known-replica lab 127.0.0.1 ${n2.data.public.port}
    sentinel known-replica lab 127.0.0.1 ${n3.data.public.port}
    sentinel down-after-milliseconds lab ${downAfter.ms}
    sentinel failover-timeout lab ${failoverTimeout.ms}
run:
  valkey: valkey-server valkey.conf
  sentinel: valkey-sentinel sentinel.conf
ready:                            # every Sentinel knows both replicas and both other Sentinels
  - { port: sentinel, send: "SENTINEL MASTER lab\r\n", ok: 'num-slaves\r\n\$1\r\n2.*num-other-sentinels\r\n\$1\r\n2\r' }
  # A replica has been synchronized: just now, or before its restart if it has keys.
  - { port: data, send: "INFO\r\n", ok: 'role:master\r|master_link_status:up\r|db0:keys=' }
status:                           # the server itself: it takes writes until Sentinel demotes it, whatever Sentinel says
  port: data
  send: "INFO replication\r\n"
  leader: 'role:master\r'
  follower: 'role:slave\r'
loaders:
  .redis: &load sh "${home}/parts/valkey-seed.sh" ${data.port} ${file}
  .txt: *load
knownAs: { names: [sentinel, redis-sentinel] }
offers:                           # for services that use it
  url: redis://${address}
  sentinels: { all: "${sentinel}" }
  master: lab
client:
  port: data
  write: { send: "SET ${key} ${value}\r\n", ok: '^\+OK' }
  read: { send: "GET ${key}\r\n", ok: '^\$\d+\r\n(.*)\r\n$', absent: '^\$-1' }
  elsewhere: '^-(READONLY|LOADING|MASTERDOWN|NOREPLICAS)'
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, in: power-cut, settings: { appendfsync: always } }
  - { prevents: outage, in: crash-leader, settings: { downAfter: 1s } }
