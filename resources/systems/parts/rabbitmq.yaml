# One RabbitMQ broker, for `use: rabbitmq`. It has guest and the accounts of its callers. `database` is the virtual host.
system: 1
name: RabbitMQ
nodes: 1
ports: [amqp, dist, epmd]
speaks: amqp
programs:
  rabbitmq-server: "On Debian and Ubuntu: apt install rabbitmq-server. On macOS: brew install rabbitmq. Elsewhere: micromamba create -n rabbitmq -c conda-forge rabbitmq-server, then add the bin folder of that environment to PATH."
settings:
  heartbeat: 60s                  # what the broker proposes to clients
  consumerTimeout: 30m            # it closes a channel whose consumer holds a message for this long
  memoryLimit: 1024MiB            # above it, publishers are blocked
values:
  user: guest
  password: guest
  database: /
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
env:                              # all files are in its folder, and it shares no port with another Erlang program
  ACCOUNTS: ${accounts}
  HOME: ${dir}
  ERL_EPMD_ADDRESS: 127.0.0.1
  ERL_EPMD_PORT: ${epmd.port}
  RABBITMQ_NODENAME: rabbit@localhost
  RABBITMQ_DIST_PORT: ${dist.port}
  RABBITMQ_CONF_ENV_FILE: ${dir}/none.conf
  RABBITMQ_CONFIG_FILE: ${dir}/rabbitmq.conf
  RABBITMQ_ADVANCED_CONFIG_FILE: ${dir}/none.config
  RABBITMQ_ENABLED_PLUGINS_FILE: ${dir}/plugins
  RABBITMQ_MNESIA_BASE: ${dir}/data
  RABBITMQ_LOG_BASE: ${dir}
  RABBITMQ_LOGS: "-"
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -kernel inet_dist_use_interface {127,0,0,1} +S 1 +sbwt none +sbwtdcpu none +sbwtdio none
files:
  plugins: "[]."
  rabbitmq.conf: |
    listeners.tcp.1 = ${amqp}
    heartbeat = ${heartbeat.s}
    consumer_timeout = ${consumerTimeout.ms}
    vm_memory_high_watermark.absolute = ${memoryLimit.bytes}
    load_definitions = ${dir}/definitions.json
  start.sh: |
    set -e
    accounts() { printf '%s\n' "$ACCOUNTS" "guest / guest" | sed 's/"/\\"/g'; }
    users=$(accounts | awk '!seen[$1]++' | sed -E 's|^([^ ]+) [^ ]+ (.*)|{"name":"\1","password":"\2","tags":"administrator"}|' | paste -sd, -)
    hosts=$(accounts | cut -d' ' -f2 | sort -u | sed 's|.*|{"name":"&"}|' | paste -sd, -)
    rights=$(accounts | awk '{ users[$1]; hosts[$2] } END { for (user in users) for (host in hosts) print user, host }' |
      sed -E 's|(.*) (.*)|{"user":"\1","vhost":"\2","configure":".*","write":".*","read":".*"}|' | paste -sd, -)
    printf '{"users":[%s],"vhosts":[%s],"permissions":[%s]}' "$users" "$hosts" "$rights" > definitions.json
    if command -v epmd > /dev/null; then epmd & fi      # otherwise the broker starts it as a daemon
    server=$(command -v rabbitmq-server)
    [ "$server" != /usr/sbin/rabbitmq-server ] || server=/usr/lib/rabbitmq/bin/rabbitmq-server   # Debian's wrapper changes the user
    exec "$server"
run:
  rabbitmq: sh start.sh
readyWithin: 180s                 # its first start needs much processor time
ready:                            # the broker begins the handshake. It listens only when it has started
  - { send: "AMQP\0\0\x09\x01", ok: 'RabbitMQ' }
offers:
  url: amqp://${user}:${password}@${address}/${database}
knownAs:                          # in the files of other tools
  names: [rabbit, amqp]
  images: [rabbitmq]
  programs: [rabbitmq-server]
  schemes: [amqp, pyamqp]
  port: 5672
  service: queue
  user: [RABBITMQ_DEFAULT_USER, RABBITMQ_USERNAME]
  password: [RABBITMQ_DEFAULT_PASS, RABBITMQ_PASSWORD]
  database: [RABBITMQ_DEFAULT_VHOST, RABBITMQ_VHOST]
