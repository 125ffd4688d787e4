import { readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { asYaml } from '@shared/plan/edit'
import { NEW_PLAN } from '@shared/plan/new-plan'
import { createFile } from '../../output/write'
import { inRoot } from '../../setup/places.mjs'
import { oneOf } from '../values'
import type { Verb } from '../verb'

interface NewFile {
  file: string
  text: string
  /** steps for the user, one a line */
  next: string[]
  /** what to do if there is such a file already */
  remedy: string
}

const PIPELINES = ['github', 'gitlab', 'container'] as const

export const newPlan: Verb = {
  name: 'new',
  usage: `FILE | --ci ${PIPELINES.join('|')} [FILE]`,
  summary: 'write a small commented plan to start from, or a pipeline that runs your plans',
  example: 'faultline new my-plan.yaml',
  words: [0, 1],
  choices: { ci: PIPELINES },
  help: [
    '  --ci github          write a workflow that runs a gate for each pull request (.github/workflows/faultline.yml)',
    '  --ci gitlab          write jobs that run a gate for each merge request (.gitlab-ci.yml)',
    '  --ci container       write a Containerfile for an image that runs plans without root or a display',
  ].join('\n'),
  async run({ positionals: [name], values, out }) {
    const created =
      values['ci'] === undefined ? planFile(name) : pipelineFile(oneOf(PIPELINES, values['ci'], 'value of --ci'), name)
    if (!createFile(created.file, created.text))
      throw new FaultlineError('usage', `${created.file} exists already.`, created.remedy)
    out.line([`Wrote ${created.file}. Next:`, ...created.next].join('\n  '))
    out.document({ file: resolve(created.file) })
  },
}

function planFile(name: string | undefined): NewFile {
  if (name === undefined)
    throw new FaultlineError('usage', 'An argument is missing.', `Usage: faultline new ${newPlan.usage}`)
  const file = /\.ya?ml$/i.test(name) ? name : `${name}.yaml`
  return {
    file,
    text: NEW_PLAN.replace(/^title: .*$/m, () => `title: ${asYaml(titleOf(file))}`),
    next: [`faultline plan check ${quoted(file)}`, `faultline run ${quoted(file)}`],
    remedy: 'Choose another name.',
  }
}

/** Returns the name of a file as words, because plans are told apart by their titles. */
function titleOf(file: string): string {
  const words = basename(file)
    .replace(/\.ya?ml$/i, '')
    .replaceAll(/[-_]+/g, ' ')
    .trim()
  return words === '' ? 'New plan' : `${words[0]!.toUpperCase()}${words.slice(1)}`
}

const PACKAGE_STEP = 'Set FAULTLINE_PACKAGE in it to the address of Faultline.'
const PLAN_STEP = 'Put plans into the folder faultline: `faultline new faultline/leader-crash.yaml` writes one.'

function pipelineFile(kind: (typeof PIPELINES)[number], name: string | undefined): NewFile {
  const template = (file: string): string => readFileSync(inRoot('resources', 'ci', file), 'utf8')
  switch (kind) {
    case 'github':
      return {
        file: name ?? '.github/workflows/faultline.yml',
        text: template('github.yml'),
        next: [
          PACKAGE_STEP,
          PLAN_STEP,
          'Push both to the main branch, which measures the baseline. Then pull requests are compared with it.',
        ],
        remedy: 'Name another file: `faultline new --ci github .github/workflows/gate.yml`.',
      }
    case 'gitlab': {
      const file = name ?? '.gitlab-ci.yml'
      const included =
        resolve(file) === resolve('.gitlab-ci.yml') ? [] : [`Add it to .gitlab-ci.yml: include: [{ local: ${file} }]`]
      return {
        file,
        text: template('gitlab.yml'),
        next: [
          PACKAGE_STEP,
          ...included,
          PLAN_STEP,
          'Push them to the default branch, which measures the baseline. Then merge requests are compared with it.',
        ],
        remedy: 'Write the jobs to another file, and include it: `faultline new --ci gitlab .gitlab/faultline.yml`.',
      }
    }
    case 'container':
      return {
        file: name ?? 'Containerfile',
        text: template('Containerfile'),
        next: [PACKAGE_STEP, 'Build and run the image: its first lines have the commands.'],
        remedy: 'Name another file: `faultline new --ci container faultline.Containerfile`.',
      }
  }
}

const quoted = (file: string): string => (/^[\w./-]+$/.test(file) ? file : `'${file.replaceAll("'", "'\\''")}'`)
