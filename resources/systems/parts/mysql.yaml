# One MySQL or MariaDB server, for `use: mysql`. It has root and the accounts of its callers, which may do everything.
system: 1
name: MySQL
nodes: 1
ports: [sql]
speaks: mysql
programs:                         # or: a program that takes the same arguments
  mysqld: { or: mariadbd, get: "On Debian and Ubuntu: apt install mariadb-server-core mariadb-client-core. On macOS: brew install mysql. Elsewhere: micromamba create -n mysql -c conda-forge mysql-server mysql-client, then add the bin folder of that environment to PATH." }
  mysql: { or: mariadb, for: [.sql, .sh], get: "On Debian and Ubuntu: apt install mariadb-client-core. From conda-forge: mysql-client." }
settings:
  maxConnections: 151
  waitTimeout: 8h                 # the server closes a connection that is idle for this long
  lockWaitTimeout: 50s
  flushLogAtCommit: [1, 2, 0]     # 0: a crash loses the commits of the last second
values:
  user: app
  password: faultline
  database: app
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
env:                              # the variables of the image, which scripts among the seeds use too
  MYSQL_USER: ${user}
  MYSQL_PASSWORD: ${password}
  MYSQL_ROOT_PASSWORD: ${password}
  MYSQL_DATABASE: ${database}
  ACCOUNTS: ${accounts}
files:
  accounts.sh: |                  # adds root, with the password of the first user
    printf '%s\n' "$ACCOUNTS" | sed -e '1{h;s/^[^ ]*/root/;x;}' -e '$G'
  start.sh: |
    set -e
    server=$(command -v mysqld || command -v mariadbd)
    options="--innodb-flush-log-at-trx-commit=${flushLogAtCommit} --tmpdir=. --user=$(id -un)"
    case "$("$server" --version)" in
      *MariaDB*)
        options="$options --innodb-log-file-size=32M --log-warnings=1 --character-set-server=utf8mb4"
        initialize() {
          install=$(command -v mariadb-install-db || command -v mysql_install_db)
          # A starting server deletes all temporary tables in its folder, so two of them must not share /tmp.
          TMPDIR=$PWD "$install" --no-defaults --datadir=./new --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve \
            --innodb-log-file-size=32M --innodb-flush-method=nosync --debug-no-sync > /dev/null
        } ;;
      *)
        options="$options --skip-log-bin --loose-mysqlx=OFF"
        # Call by call turns the binlog on. With GTIDs, the server would then refuse some statements.
        [ -z "$FAULTLINE_SERVER_OPTIONS" ] || options="$options --gtid-mode=OFF --enforce-gtid-consistency=OFF"
        initialize() {
          "$server" --no-defaults --initialize-insecure --datadir="$PWD/new" $options \
            --innodb-flush-method=nosync --innodb-doublewrite=0 --innodb-flush-log-at-trx-commit=0 --performance-schema=0
        } ;;
    esac
    if [ ! -d data ]; then        # a crash in between leaves no half-made database
      rm -rf new
      initialize
      mv new data
    fi
    {
      echo "DROP USER IF EXISTS root@'127.0.0.1';"
      sh accounts.sh | sed -E 's/^[^ ]+ ([^ ]+) .*/CREATE DATABASE IF NOT EXISTS `\1`;/'
      sh accounts.sh | awk '!seen[$1]++' | sed "s/'/''/g" | sed -E "s/^([^ ]+) [^ ]+ (.*)/\\
    CREATE USER IF NOT EXISTS '\1'@'%' IDENTIFIED BY '\2';\\
    ALTER USER '\1'@'%' IDENTIFIED BY '\2';\\
    GRANT ALL ON *.* TO '\1'@'%' WITH GRANT OPTION;/"
    } > accounts.sql
    mkdir -p files
    exec "$server" --no-defaults --datadir="$PWD/data" $options --init-file="$PWD/accounts.sql" --secure-file-priv="$PWD/files" \
      --bind-address=127.0.0.1 --port=${sql.port} --socket= --skip-name-resolve --max-connections=${maxConnections} \
      --wait-timeout=${waitTimeout.s} --innodb-lock-wait-timeout=${lockWaitTimeout.s} \
      $FAULTLINE_SERVER_OPTIONS   # set in a run that goes call by call
  client.sh: |                    # the client for this server, whatever my.cnf says
    #!/bin/sh
    MYSQL_PWD=$MYSQL_PASSWORD exec "$CLIENT" --no-defaults --default-character-set=utf8mb4 --user="$MYSQL_USER" "$@" --protocol=tcp --host=127.0.0.1 --port=${sql.port}
  login.sh: |                     # MySQL 8 lets a client without TLS log in only if the password is in its cache
    command -v mysql > /dev/null || exit 0
    sh "${dir}/accounts.sh" | while IFS= read -r line; do
      user=$(printf %s "$line" | cut -d' ' -f1) password=$(printf %b "$(printf %s "$line" | cut -d' ' -f3-)")
      MYSQL_PWD=$password mysql --no-defaults --user="$user" --protocol=tcp --host=127.0.0.1 --port=${sql.port} --execute='DO 0' > /dev/null 2>&1 || true
    done
  load.sh: |                      # $1 is sql or sh, and $2 the file. sql-seed.mjs sets the lists of names
    set -e
    dir=$(dirname "$0") path=$PATH
    CLIENT=$(command -v mysql || command -v mariadb)
    mkdir -p "$dir/bin"
    for name in mysql mariadb; do install -m 700 "$dir/client.sh" "$dir/bin/$name"; done
    export CLIENT PATH="$dir/bin:$PATH"
    trap 'PATH=$path sh "$dir/login.sh"' EXIT  # FLUSH PRIVILEGES empties the cache of passwords
    if [ "$1" = sh ]; then bash -e "$2"; exit; fi
    # Views and triggers of a dump run as their definer, which has to exist.
    LC_ALL=C grep -aoE 'DEFINER=`[^`]+`@`[^`]+`' "$2" | sort -u | while IFS== read -r _ account; do
      echo "CREATE USER IF NOT EXISTS $account ACCOUNT LOCK; GRANT ALL ON *.* TO $account;"
    done | mysql
    # A script may create a user or a database that the part has made for a caller. Those make way, and the file is loaded
    # as it is, by a user of its own. The accounts are restored afterwards.
    has() { printf '%s\n' "$1" | grep -qxF -e "$2"; }
    password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
    echo "CREATE USER IF NOT EXISTS faultline_seed; ALTER USER faultline_seed IDENTIFIED BY '$password';
      GRANT ALL ON *.* TO faultline_seed WITH GRANT OPTION;" | mysql
    MYSQL_USER=faultline_seed MYSQL_PASSWORD=$password
    printf '%s\n' "$NEW_USERS" | sed '/./s/.*/DROP USER IF EXISTS &;/' | mysql
    for database in $(printf '%s\n' "$ACCOUNTS" | cut -d' ' -f2 | sort -u); do
      if has "$NEW_DATABASES" "$database" && [ -z "$(mysql --database="$database" --execute='SHOW TABLES')" ]; then
        mysql --execute="DROP DATABASE \`$database\`"
      fi
    done
    if has "$OWN_DATABASES" "$MYSQL_DATABASE"; then mysql < "$2"; else mysql --database="$MYSQL_DATABASE" < "$2"; fi
    mysql < "$dir/accounts.sql"
run:
  mysql: sh start.sh
ready:                            # the greeting, which the server sends only when it has run accounts.sql
  - { send: "", ok: '^.\x00{3}\n\d+\.' }
setup: sh login.sh
loaders:
  .sql: node "${home}/sql-seed.mjs" mysql ${file} sh "${dir}/load.sh" sql ${file}
  .sh: sh "${dir}/load.sh" sh ${file}
offers:
  url: mysql://${user}:${password}@${address}/${database}
  jdbcUrl: jdbc:mysql://${address}/${database}?user=${user}&password=${password}
knownAs:                          # in the files of other tools
  names: [mariadb]
  images: [mysql, mariadb, mysql-server, percona, percona-server]
  programs: [mysqld, mariadbd, mysqld_safe]
  schemes: [mysql*, mariadb*]
  port: 3306
  service: db
  user: [MYSQL_USER, MARIADB_USER]
  password: [MYSQL_PASSWORD, MARIADB_PASSWORD, MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD]
  database: [MYSQL_DATABASE, MARIADB_DATABASE]
