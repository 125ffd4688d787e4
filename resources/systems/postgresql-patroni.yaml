# PostgreSQL with Patroni, which promotes a replica when the primary's lock in etcd expires.
system: 1
name: PostgreSQL with Patroni
nodes: 3
ports: [pg, rest, etcd, etcdPeer]
programs:
  patroni: "On Debian and Ubuntu: apt install postgresql patroni. On macOS: brew install postgresql@17, and pip install 'patroni[etcd3,psycopg2-binary]'"
  etcd: "On Debian and Ubuntu: apt install etcd-server. On macOS: brew install etcd"
  psql: { for: [.sql, .sh], get: "It comes with PostgreSQL's server." }
  pg_restore: { for: [.dump], get: "It comes with PostgreSQL's server." }
settings:
  ttl: 30s                        # how long the lock of a silent primary lasts; at least 20s
  loopWait: 10s
  retryTimeout: 10s
  synchronous: false              # true: a write is acknowledged when a replica has it too
rules:
  - { is: loopWait + 2 * retryTimeout <= ttl, because: otherwise a healthy primary can lose its lock }
values:
  members: { all: "${id}=http://${etcdPeer.public}" }
  user: app                       # for services: it may do everything, and needs no password
  password: faultline
  database: app
  accounts: ${user} ${database}   # it gets a line for each account that callers name
  pgPorts: { all: "${pg.port}" }
  pgHosts: { all: 127.0.0.1 }
  stores: { all: "${etcd.public}" }
env:
  ACCOUNTS: ${accounts}
  ETCD_ENABLE_V2: true            # see start.sh. As a flag, etcd 3.6 would refuse it
run:
  etcd: >-
    etcd --name ${id} --data-dir ${dir}/etcd --logger zap --log-level error --pre-vote
    --listen-peer-urls http://${etcdPeer} --initial-advertise-peer-urls http://${etcdPeer.public} --initial-cluster ${members}
    --listen-client-urls http://${etcd} --advertise-client-urls http://${etcd.public}
  patroni: sh start.sh
unprivileged: [patroni]           # PostgreSQL refuses to run as root
children: [postgres]              # Patroni starts it. A fault can name all three: process: postgres
files:
  start.sh: |                     # Debian and Homebrew keep the programs of PostgreSQL outside of PATH
    for folder in /usr/lib/postgresql/*/bin /opt/homebrew/opt/postgresql@*/bin /usr/local/opt/postgresql@*/bin; do PATH="$PATH:$folder"; done
    # Chooses the version of etcd's API, once. With version 3, Patroni 3.0.2 (Debian 12) has a bug: after a partition, the old primary may
    # take the lock from the new one (patroni/patroni#2689). So it gets version 2, unless etcd is 3.6 or newer, which lacks it.
    if ! grep -q ^etcd patroni.yml; then
      api=etcd3
      case "$(patroni --version)" in *" "[12].* | *" 3.0."[012])
        ask='import http.client as h; c = h.HTTPConnection("${etcdPeer}"); c.request("GET", "/version"); print(c.getresponse().read())'
        command -v python3 > /dev/null || { echo "Error: python3 is not in PATH." >&2; exit 1; }
        until version=$(python3 -c "$ask" 2> /dev/null); do sleep 0.2; done
        case "$version" in *'"etcdserver":"3.'[45].*) api=etcd ;; esac
      esac
      echo "$api: { hosts: '${stores}' }" >> patroni.yml
    fi
    exec patroni patroni.yml
  setup.sh: |                     # Patroni passes the address of the new database
    set -e
    psql -qc 'CREATE TABLE kv (key text PRIMARY KEY, value text)' "$1"
    echo '${accounts}' | awk '
      $1 != "postgres" && !users[$1]++ { print "CREATE ROLE \"" $1 "\" LOGIN SUPERUSER;" }
      $2 !~ /^(postgres|template[01])$/ && !databases[$2]++ { print "CREATE DATABASE \"" $2 "\";" }
    ' | psql -q "$1"
  patroni.yml: |
    scope: faultline
    name: ${id}
    restapi: { listen: "${rest}", connect_address: "${rest.public}" }
    bootstrap:
      dcs:
        ttl: ${ttl.s}
        loop_wait: ${loopWait.s}
        retry_timeout: ${retryTimeout.s}
        synchronous_mode: ${synchronous}
        postgresql: { use_pg_rewind: true }
      initdb: [{ encoding: UTF8 }, data-checksums]
      post_init: sh "${dir}/setup.sh"
    postgresql:
      listen: "${pg}"
      connect_address: "${pg.public}"
      data_dir: ${dir}/data
      pgpass: ${dir}/pgpass
      basebackup: { checkpoint: fast }    # otherwise a new replica waits 100 s for a checkpoint
      parameters: { unix_socket_directories: "${dir}", dynamic_shared_memory_type: mmap }
      pg_hba: [local all all trust, host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
      authentication:
        superuser: { username: postgres, password: faultline }
        replication: { username: replicator, password: faultline }
        rewind: { username: rewinder, password: faultline }
readyWithin: 120s
ready:                            # both replicas have copied the database, and stream
  - { port: rest, http: GET /cluster, ok: '("role": "(sync_standby|replica)", "state": "(running|streaming)".*){2}' }
status: { port: rest, http: GET /patroni, leader: '"state": "running".*"role": "(master|primary)"', follower: '"role"', term: '"timeline": (\d+)' }
loaders:
  .sql: &load node "${home}/parts/sql-seed.mjs" postgresql ${file} sh "${home}/parts/postgresql-seed.sh" ${pgHosts} ${pgPorts} ${user} ${database} ${file}
  .sh: *load
  .dump: *load
knownAs: { names: [patroni] }
offers:                           # for services that use it
  url: postgresql://${user}:${password}@${address}/${database}
  servers: { all: "${pg}" }
  multiHostUrl: postgresql://${user}:${password}@${servers}/${database}?target_session_attrs=read-write
client:                           # in Patroni's own Python, which has a driver for PostgreSQL
  port: pg
  program: sh -c 'exec $(sed -n "1s/^#!//p" "$(command -v patroni)") "$0"' ${home}/postgresql-client.py
  copies: 1
  atOnce: 20
remedies:                         # a check-up tries them on its findings
  - { prevents: lost-writes, settings: { synchronous: true } }
