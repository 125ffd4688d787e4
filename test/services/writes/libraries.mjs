/**
 * Says how the libraries of these services are installed, which `bench/writes.mjs` does.
 * `node libraries.mjs LANGUAGE` prints their folder.
 */
import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { cacheFolder } from '../../../src-main/setup/places.mjs'
import { withMaven } from '../../runner/libraries.mjs'

const PACKAGES = ['knex@3.3.0', 'pg@8.23.1', 'ioredis@6.1.0']
const WHEELS = [
  ...['Django==5.2.7', 'psycopg[binary]==3.3.11', 'redis==8.2.1'],
  ...['Flask==3.1.3', 'SQLAlchemy==2.1.9', 'PyMySQL==1.2.4'],
]
const JARS = [
  'org.hibernate.orm:hibernate-core:7.4.17.Final',
  'org.postgresql:postgresql:42.7.8',
  'com.zaxxer:HikariCP:6.3.0',
]

/** Go and Java are compiled here, so that a killed service is back soon. */
const STEPS = {
  node: () => ({ command: ['npm', 'install', '--prefix=.', '--ignore-scripts', ...PACKAGES] }),
  python: () => ({ command: ['python3', '-m', 'pip', 'install', '--quiet', '--target=libs', ...WHEELS] }),
  go: () => ({
    command: ['go', 'build', '-buildvcs=false', '-o', 'bin/gorm', '.'],
    files: readSources('go.mod', 'go.sum', 'gorm.go'),
  }),
  java() {
    const { command, files } = withMaven(JARS)
    return {
      command: ['sh', '-c', `${command.join(' ')} && javac -cp 'libs/*' -d bin School.java`],
      files: { ...files, ...readSources('School.java') },
    }
  },
}

/** Another version or source gets another folder. @param {keyof typeof STEPS} language */
export function installationOf(language) {
  const steps = STEPS[language]()
  const folder = join(cacheFolder(), `writes-${language}-${hash('sha256', JSON.stringify(steps)).slice(0, 8)}`)
  return { name: `the ORM libraries for ${language}`, folder, ...steps }
}

const readSources = (...names) =>
  Object.fromEntries(names.map((name) => [name, readFileSync(join(import.meta.dirname, name), 'utf8')]))

if (process.argv[1] === import.meta.filename) process.stdout.write(installationOf(process.argv[2]).folder)
