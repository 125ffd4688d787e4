/** Installs a Kafka broker for the tests, from Apache's jars. Two scripts replace those of Apache's download. */
import path from 'node:path'
import { cacheFolder } from '../../src-main/setup/places.mjs'
import { installOnce, withMaven } from './libraries.mjs'

const VERSION = '4.1.2'
const JARS = [`org.apache.kafka:kafka_2.13:${VERSION}`, 'org.slf4j:slf4j-simple:1.7.36']

/** Returns the folder that has `bin` and `libs` once Kafka is installed. The jars include its client library. */
export const kafkaFolder = () => path.join(cacheFolder(), `kafka-${VERSION}`)

/** @param {(line: string) => void} log */
export function installKafka(log) {
  const { command, files } = withMaven(JARS)
  const scripts = {
    'bin/kafka-storage.sh': scriptOf('kafka.tools.StorageTool'),
    'bin/kafka-server-start.sh': scriptOf('kafka.Kafka'),
  }
  return installOnce({ name: `Kafka ${VERSION}`, folder: kafkaFolder(), command, files: { ...files, ...scripts } }, log)
}

/** The optimizing compiler would take processor time from a short test. @param {string} main a class */
const scriptOf = (main) =>
  `#!/bin/sh\nexec java -XX:TieredStopAtLevel=1 $KAFKA_HEAP_OPTS $KAFKA_JMX_OPTS $KAFKA_OPTS -cp "$(dirname "$0")/../libs/*" ${main} "$@"\n`
