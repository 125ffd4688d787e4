# One Kafka broker in KRaft mode, for `use: kafka`. It is its own controller, and needs Kafka 3.3 or later.
system: 1
name: Kafka
nodes: 1
ports: [broker, controller]
programs:                         # or: Homebrew's name for it
  kafka-server-start.sh: { or: kafka-server-start, get: "On macOS: brew install kafka. Elsewhere: install Java 17, unpack the download from https://kafka.apache.org/downloads, and add its bin folder to PATH." }
  kafka-storage.sh: { or: kafka-storage, get: "It comes with Kafka." }
settings:
  partitions: 1                   # of a topic that is created by its first use
  createTopics: true
  heap: 512MiB
values:
  # A client connects to the address that the broker advertises for the listener at which it has arrived. So each
  # caller has a listener of its own, which advertises that caller's link.
  listeners: { callers: ",CALLER${caller.number}://127.0.0.1:${caller.port}", join: "" }
  advertised: { callers: ",CALLER${caller.number}://${caller.link}", join: "" }
  protocols: { callers: ",CALLER${caller.number}:PLAINTEXT", join: "" }
env:
  KAFKA_HEAP_OPTS: -Xmx${heap.bytes}
  KAFKA_JMX_OPTS: -XX:-UsePerfData   # in place of the default, which opens a port on all interfaces
  JMX_PORT: ""
  KAFKA_OPTS: -Djava.net.preferIPv4Stack=true -Djava.io.tmpdir=.
  LOG_DIR: logs                   # by default, in the folder of the installation
files:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@${controller}
    controller.listener.names=CONTROLLER
    inter.broker.listener.name=BROKER
    listeners=BROKER://${broker},CONTROLLER://${controller}${listeners}
    advertised.listeners=BROKER://${broker}${advertised}
    listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT${protocols}
    log.dirs=data
    num.partitions=${partitions}
    auto.create.topics.enable=${createTopics}
    group.initial.rebalance.delay.ms=0
    offsets.topic.num.partitions=1
    offsets.topic.replication.factor=1
    transaction.state.log.num.partitions=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    share.coordinator.state.topic.replication.factor=1
    share.coordinator.state.topic.min.isr=1
  start.sh: |
    set -e
    script() { command -v "$1.sh" || command -v "$1"; }
    if [ ! -f formatted ]; then   # a crash in between leaves no half-made log
      rm -rf data
      "$(script kafka-storage)" format --cluster-id ZmF1bHRsaW5lLWthZmthMQ --config server.properties
      touch formatted
    fi
    exec "$(script kafka-server-start)" server.properties
run:
  kafka: sh start.sh
ready:                            # ApiVersions, whose answer repeats the four bytes that identify the request
  - { send: "\0\0\0\x0a\0\x12\0\0ping\0\0", ok: ping }
offers:
  url: kafka://${address}
knownAs:                          # in the files of other tools
  images: [kafka, cp-kafka, kafka-native]
  programs: [kafka-server-start, kafka-server-start.sh]
  schemes: [kafka]
  port: 9092
  service: bus
