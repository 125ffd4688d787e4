/** Installs the database drivers and HTTP clients for the programs in test/services/drivers and test/services/timeouts. */
import { hash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { cacheFolder, inRoot } from '../../src-main/setup/places.mjs'
import { installOnce, withMaven } from './libraries.mjs'

const PACKAGES = [
  'axios@1.23.0',
  'got@16.3.2',
  'undici@8.14.1',
  'opossum@10.0.0',
  '@grpc/grpc-js@1.14.7',
  'rhea@3.0.5',
  'mongodb3@npm:mongodb@3.7.4',
]
const WHEELS = [
  ...['psycopg[binary]==3.3.11', 'asyncpg==0.32.0', 'PyMySQL==1.2.4', 'redis==8.2.1', 'pymongo==4.20.3'],
  'pika==1.5.2',
  ...['requests==2.34.2', 'urllib3==2.8.1', 'httpx==0.29.0', 'boto3==1.45.9', 'botocore==1.45.9', 'grpcio==1.86.1'],
]
const JARS = [
  'org.postgresql:postgresql:42.7.8',
  'com.mysql:mysql-connector-j:9.4.0',
  'org.mariadb.jdbc:mariadb-java-client:3.5.6',
  'org.mongodb:mongodb-driver-sync:5.15.0',
  'com.zaxxer:HikariCP:6.3.0',
]
const GO_FILES = ['go.mod', 'go.sum', 'drivers.go', 'amqp.go', 'amqp1.go', 'grpc.go']

/** @typedef {'node' | 'python' | 'java' | 'go'} Language */

/** Returns the folder that has `libs`, or for Go `bin/drivers`, once they are installed. @param {Language} language */
export const driversFolder = (language) => installationOf(language).folder

/** @param {(line: string) => void} log */
export async function installDrivers(log) {
  const languages = /** @type {Language[]} */ (['node', 'python', 'java', 'go'])
  await Promise.all(languages.map((language) => installOnce(installationOf(language), log)))
}

/** Another version or source gets another folder. @param {Language} language */
function installationOf(language) {
  const steps = stepsOf(language)
  const folder = path.join(cacheFolder(), `drivers-${language}-${hash('sha256', JSON.stringify(steps)).slice(0, 8)}`)
  return { name: `the set of clients for ${language}`, folder, ...steps }
}

/** @param {Language} language */
function stepsOf(language) {
  if (language === 'java') return withMaven(JARS)
  if (language === 'node') return { command: ['npm', 'install', '--prefix=libs', '--ignore-scripts', ...PACKAGES] }
  if (language === 'python')
    return { command: ['python3', '-m', 'pip', 'install', '--quiet', '--target=libs', ...WHEELS] }
  const sources = GO_FILES.map((file) => [file, fs.readFileSync(inRoot('test/services/drivers', file), 'utf8')])
  return { command: ['go', 'build', '-buildvcs=false', '-o', 'bin/drivers', '.'], files: Object.fromEntries(sources) }
}
