import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, relative, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { asYaml } from '@shared/yaml/edit'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { NEW_PLAN } from '@shared/plan/templates/new-plan'
import { shellWord } from '@shared/result/words/shell'
import { namedRequestsOf } from '@shared/descriptions/description'
import { dataFolder } from '../../lab/processes/paths'
import { systemFileNamed } from '../../plans/shipped'
import { unusedLinksOf } from '../../applications/links/unused-links'
import { isComposeAt } from '../../applications/loading/compose-files'
import { createFile } from '../../files/write'
import { inRoot } from '../../setup/places.mjs'
import { readDescription } from '../description-file'
import { draftFrom, namedCommand } from '../draft'
import { optional, optionalWord, repeatable } from '../options'
import { checkRequests, type Permissions, prepareSystem, systemNamed, typedPath } from '../projects'
import { trustOption } from '../trust'
import { waitOption } from '../turn'
import { choice, path, usageError } from '../values'
import { verb } from '../verb'

interface NewFile {
  file: string
  text: string
  /** what the user should know about it, one a line */
  remarks?: string[]
  /** steps for the user, one a line */
  next: string[]
  /** what to do if there is such a file already */
  remedy: Message
}

const PIPELINES = ['github', 'gitlab', 'container'] as const

const help = texts.help.verbs.new
const say = texts.commands.new
const { exists, otherName, otherFile, includeFile, nameFile } = message.commands.new

export const newPlan = verb({
  example: 'faultline new my-plan.yaml',
  notes: help.notes,
  argument: optionalWord('FILE', help.file),
  options: {
    from: repeatable({ ...path('FILE'), read: (typed) => (typed === '-' ? typed : resolve(typed)) }, help.from),
    run: repeatable(namedCommand, help.run),
    system: optional(path('FILE'), texts.services.firstPlan.help),
    ci: optional(choice('KIND', PIPELINES), help.ci),
    wait: { ...waitOption, needs: 'system' },
    trust: { ...trustOption, needs: 'system' },
  },
  async run({ argument: name, options: { from, run, system, ci, ...permissions }, out }) {
    const isDraft = from.length + run.length > 0
    if (system !== undefined && (ci !== undefined || isDraft)) throw usageError(message.services.firstPlan.alone)
    const created = isDraft
      ? await descriptionFile(from, run, name)
      : ci === undefined
        ? await planFile(name, system === undefined ? undefined : systemNamed(system), permissions)
        : pipelineFile(ci, name)
    if (!createFile(created.file, created.text)) throw usageError(exists(created.file), created.remedy)
    for (const remark of created.remarks ?? []) out.line(remark)
    out.line([say.written(created.file), ...created.next].join('\n  '))
    out.document({ file: resolve(created.file) })
  },
})

/** @param system the description of the system; absent = Faultline's own cluster */
async function planFile(
  given: string | undefined,
  system: string | undefined,
  permissions: Permissions,
): Promise<NewFile> {
  const name = given ?? (system && `${basename(system).replace(/\.ya?ml$/i, '')}-plan`)
  if (name === undefined) throw usageError(message.usage.missingArgument, nameFile)
  const file = yamlFile(name)
  const remedy = isComposeAt(file) ? message.composeVerbs.planFor(shellWord(file)) : otherName
  if (existsSync(file)) throw usageError(exists(file), remedy) // before a build, which takes minutes
  const project = system === undefined ? null : await prepareSystem(system, permissions)
  if (project) checkRequests(project)
  const { text, notes } =
    system !== undefined
      ? planOn(system, file)
      : { text: NEW_PLAN.replace(/^title: .*$/m, () => `title: ${asYaml(titleOf(file))}`), notes: [] }
  return {
    file,
    text,
    next: [...notes, `faultline plan check ${shellWord(file)}`, `faultline run ${shellWord(file)}`],
    remedy,
  }
}

async function descriptionFile(
  from: readonly string[],
  commands: readonly string[],
  name = 'system',
): Promise<NewFile> {
  const file = yamlFile(name)
  const { text, doubts, variables, leftOut } = await draftFrom(from, commands, file)
  const compose = from.find(isComposeAt)
  return {
    file,
    text,
    remarks: [
      ...leftOut.map(translated),
      ...(compose === undefined ? [] : [texts.composeVerbs.simpler(typedPath(compose))]),
    ],
    next: [
      ...(doubts > 0 ? [texts.drafts.resolve(doubts)] : []),
      ...(variables.length > 0 ? [texts.drafts.export(variables)] : []),
      texts.drafts.copied,
      `faultline system try ${shellWord(file)}`,
    ],
    remedy: otherName,
  }
}

const yamlFile = (name: string): string => (/\.ya?ml$/i.test(name) ? name : `${name}.yaml`)

/** @throws BadPlan for a description with errors */
function planOn(system: string, file: string): { text: string; notes: string[] } {
  const { file: found, isShipped } = systemFileNamed(system)
  const { text: written, description } = readDescription(found, system)
  const way = relative(dirname(resolve(file)), resolve(found))
  const reference = isShipped ? system : way.startsWith('../') ? way : `./${way}`
  const unused = unusedLinksOf(dataFolder(), found, written)
  const { untried, unusedLinks } = texts.services.firstPlan
  const asked = namedRequestsOf(description).map(({ to }) => to)
  const hasLinkFaults = description.services.some(({ name, calls }) => asked.includes(name) && calls.length > 0)
  const isUnknown = unused === null && !isShipped && !description.compose && hasLinkFaults
  return {
    text: firstPlan(description, reference, titleOf(file), unused ?? []),
    notes: isUnknown ? [untried(shellWord(system))] : unused?.length ? [unusedLinks(unused)] : [],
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

function pipelineFile(kind: (typeof PIPELINES)[number], name: string | undefined): NewFile {
  const template = (file: string): string => readFileSync(inRoot('resources', 'ci', file), 'utf8')
  switch (kind) {
    case 'github':
      return {
        file: name ?? '.github/workflows/faultline.yml',
        text: template('github.yml'),
        next: [say.setPackage, say.addPlans, say.pushGitHub],
        remedy: otherFile('github', '.github/workflows/gate.yml'),
      }
    case 'gitlab': {
      const file = name ?? '.gitlab-ci.yml'
      const included = resolve(file) === resolve('.gitlab-ci.yml') ? [] : [say.include(file)]
      return {
        file,
        text: template('gitlab.yml'),
        next: [say.setPackage, ...included, say.addPlans, say.pushGitLab],
        remedy: includeFile,
      }
    }
    case 'container':
      return {
        file: name ?? 'Containerfile',
        text: template('Containerfile'),
        next: [say.setPackage, say.buildImage],
        remedy: otherFile('container', 'faultline.Containerfile'),
      }
  }
}
