# One PostgreSQL server, for `use: postgresql`. It has the users of its callers, which may do everything and need no password.
system: 1
name: PostgreSQL
nodes: 1
ports: [pg]
speaks: postgresql
programs:
  postgres: "On Debian and Ubuntu: apt install postgresql. On macOS: brew install postgresql@17. Elsewhere: micromamba create -n postgresql -c conda-forge postgresql, then add the bin folder of that environment to PATH."
  initdb: "It comes with PostgreSQL's server."
  psql: { for: [.sql, .sh], get: "It comes with PostgreSQL's server." }
  pg_restore: { for: [.dump], get: "It comes with PostgreSQL's server." }
settings:
  maxConnections: 100
  fsync: true
  synchronousCommit: true         # false: a commit is acknowledged before it is written
  tls: false                      # true: it offers TLS, with a certificate that Faultline makes for the run
values:
  user: app
  password: faultline             # any other one works too
  database: app
  accounts: ${user} ${database}   # it gets a line for each account that callers name
env:
  ACCOUNTS: ${accounts}
files:
  start.sh: |
    set -e
    if [ ! -d data ]; then        # a crash in between leaves no half-made database
      rm -rf new
      initdb --no-sync --auth trust --encoding UTF8 --locale C --username '${user}' new
      echo '${accounts}' | awk '
        $1 != "${user}" && !users[$1]++ { print "CREATE ROLE \"" $1 "\" LOGIN SUPERUSER" }
        $2 !~ /^(postgres|template[01])$/ && !databases[$2]++ { print "CREATE DATABASE \"" $2 "\"" }
      ' | postgres --single -F -D new postgres
      [ ${fsync} = true ] || fallocate --dig-holes new/pg_wal/0* 2> /dev/null || true
      mv new data
    fi
    # A power cut can't take back a write in place. So without fsync, the log is written into holes, not over zeros.
    [ ${fsync} = true ] || set -- -c wal_init_zero=off -c wal_recycle=off
    [ ${tls} = false ] || set -- "$@" -c ssl=on -c ssl_cert_file=../tls.crt -c ssl_key_file=../tls.key
    rm -f data/postmaster.pid     # a killed server may still be in the process table, as a zombie
    # Shared memory is a file in the data folder, so that none stays behind after a crash.
    exec postgres -D data -p ${pg.port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= \
      -c dynamic_shared_memory_type=mmap -c max_connections=${maxConnections} -c fsync=${fsync} -c synchronous_commit=${synchronousCommit} "$@" \
      $FAULTLINE_SERVER_OPTIONS   # set in a run that goes call by call
run:
  postgres: sh start.sh
unprivileged: [postgres]
ready:                            # a login of the user x. A server that is still starting refuses it with the code 57P03
  - { send: "\0\0\0\x10\0\x03\0\0user\0x\0\0", ok: '^R' }
loaders:
  .sql: &load node "${home}/sql-seed.mjs" postgresql ${file} sh "${home}/postgresql-seed.sh" 127.0.0.1 ${pg.port} ${user} ${database} ${file}
  .sh: *load
  .dump: *load
offers:
  url: postgresql://${user}:${password}@${address}/${database}
  ca: ${dir}/ca.crt               # with tls: the authority of its certificate
knownAs:                          # in the files of other tools
  names: [postgres, pg]
  images: [postgres, postgresql]
  programs: [postgres, postmaster, pg_ctl]
  schemes: [postgres*]
  port: 5432
  service: db
  user: [POSTGRES_USER]
  database: [POSTGRES_DB, POSTGRES_USER]
