/**
 * The pipelines in `resources/ci`: what their scripts make of the gate's exit codes, and how `faultline new --ci`
 * writes them.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { parse } from 'yaml'
import type { FaultlineError } from '@shared/failure'
import { commandOf } from '../../../src-main/cli/command'
import { EXIT } from '../../../src-main/setup/exit-codes.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

const template = (name: string): string => readFileSync(inRoot('resources', 'ci', name), 'utf8')
const github = parse(template('github.yml')) as { jobs: { gate: { steps: { if?: string; run?: string }[] } } }
const gitlab = parse(template('gitlab.yml')) as Record<
  string,
  { before_script: string[]; script: string[]; allow_failure: { exit_codes: number } }
>

const home = process.cwd()
const folder = realpathSync(newFolder())

describe('the script of a gate', () => {
  const isGate = (script: string | undefined): boolean => script?.includes('faultline gate') === true
  const scripts = {
    github: github.jobs.gate.steps.map(({ run }) => run).find(isGate)!,
    gitlab: gitlab['faultline-gate']!.script.find(isGate)!,
  }

  /**
   * Runs it with a `faultline` that ends with these codes, one after another.
   * @returns the code of the job, and the arguments of each call
   */
  function run(script: string, codes: number[]): { code: number | null; calls: string[] } {
    const calls = join(folder, 'calls')
    writeFileSync(calls, '')
    writeFileSync(
      join(folder, 'faultline'),
      `#!/bin/sh\necho "$@" >> ${calls}\nset -- ${codes.join(' ')}\nshift $(($(wc -l < ${calls}) - 1))\nexit "$1"\n`,
    )
    chmodSync(join(folder, 'faultline'), 0o755)
    const { status } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script], {
      cwd: folder,
      env: { PATH: `${folder}:${process.env['PATH']}` },
    })
    return { code: status, calls: readFileSync(calls, 'utf8').trim().split('\n') }
  }

  it.each([
    [0, 0, 0],
    [99, 99, 99],
    [98, 98, 98],
    [3, 3, 3],
    [1, 1, 1],
  ])('ends with exit code %i: GitHub gets %i, and GitLab %i', (code, onGitHub, onGitLab) => {
    expect(run(scripts.github, [code])).toEqual({
      code: onGitHub,
      calls: [expect.stringContaining('--baseline baseline.json')],
    })
    expect(run(scripts.gitlab, [code])).toEqual({
      code: onGitLab,
      calls: [expect.stringContaining('--baseline baseline.json')],
    })
  })

  it.each(Object.entries(scripts))('runs again without a baseline that is missing or refused: %s', (_name, script) => {
    const [withBaseline, without] = [expect.stringContaining('--baseline'), expect.not.stringContaining('--baseline')]
    expect(run(script, [2, 0])).toEqual({ code: 0, calls: [withBaseline, without] })
    expect(run(script, [2, 99])).toEqual({ code: 99, calls: [withBaseline, without] })
    expect(run(script, [2, 2])).toEqual({ code: 2, calls: [withBaseline, without] })
  })

  it('lets a gate without an answer block the merge in GitLab', () =>
    expect(gitlab['faultline-gate']).not.toHaveProperty('allow_failure'))
})

describe('the jobs for GitLab', () => {
  it('start no pipeline of their own, which would replace a team’s merge checks', () => {
    expect(gitlab).not.toHaveProperty('workflow')
    for (const job of ['.faultline', 'faultline-gate'])
      for (const key of ['rules', 'only']) expect(gitlab[job]).not.toHaveProperty(key)
    expect(gitlab['faultline-baseline']).toMatchObject({ rules: [{ if: '$CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH' }] })
  })

  it.each([
    ['a branch', { CI_COMMIT_BRANCH: 'faster' }, true],
    ['a merge request', { CI_MERGE_REQUEST_IID: '7' }, true],
    ['the default branch', { CI_COMMIT_BRANCH: 'main' }, false],
    ['a tag', { CI_COMMIT_TAG: 'v1' }, false],
  ])('run the gate only where there is something to merge: %s', (_what, variables, isRun) => {
    const script = `${gitlab['faultline-gate']!.before_script[0]}\necho gate`
    const env = { PATH: process.env['PATH'], CI_DEFAULT_BRANCH: 'main', ...variables }
    const { status, stdout } = spawnSync('bash', ['-e', '-c', script], { env, encoding: 'utf8' })
    expect([status, stdout]).toEqual([0, isRun ? 'gate\n' : ''])
  })
})

describe('faultline new --ci', () => {
  let printed: string
  beforeEach(() => {
    printed = ''
    process.chdir(mkdtempSync(join(folder, 'project-')))
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => (printed += String(text)) !== '')
  })
  afterEach(() => {
    vi.restoreAllMocks()
    process.chdir(home)
  })
  const create = async (ci: string, ...positionals: string[]): Promise<number> =>
    (await (await commandOf(['new', '--ci', ci, ...positionals]))()) ?? EXIT.held
  const remedyOf = (refused: Promise<number>) => refused.catch(({ remedy }: FaultlineError) => remedy)

  it.each([
    ['github', '.github/workflows/faultline.yml', 'github.yml'],
    ['gitlab', '.gitlab-ci.yml', 'gitlab.yml'],
    ['container', 'Containerfile', 'Containerfile'],
  ])('%s writes %s, and never replaces it', async (ci, file, name) => {
    expect(await create(ci)).toBe(0)
    expect(readFileSync(file, 'utf8')).toBe(template(name))
    expect(printed).toContain(`Wrote ${file}. Next:\n  Set FAULTLINE_PACKAGE`)
    writeFileSync(file, 'mine')
    await expect(create(ci)).rejects.toThrow(`${file} already exists.`)
    expect(readFileSync(file, 'utf8')).toBe('mine')
  })

  it('says how to include the jobs in an existing .gitlab-ci.yml', async () => {
    writeFileSync('.gitlab-ci.yml', 'mine')
    expect(await remedyOf(create('gitlab'))).toContain('faultline new --ci gitlab .gitlab/faultline.yml')
    await create('gitlab', '.gitlab/faultline.yml')
    expect(printed).toContain('include: [{ local: .gitlab/faultline.yml }]')
  })

  it('names the valid values', async () =>
    expect(await remedyOf(create('jenkins'))).toBe('Valid values: github, gitlab, container.'))
})

it('faultline new needs a file for a plan', () =>
  expect(commandOf(['new']).then((command) => command())).rejects.toThrow('An argument is missing.'))
