/**
 * Prepares compose projects for the window. That can take minutes, so it is a request of its own: a start fails with the
 * code `unprepared`, the page has the project prepared while it shows the progress, and then starts again.
 */
import { homedir } from 'node:os'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { reserveMeasuring } from '../../../lab/janitor/measuring'
import type { DataFolder } from '../../../lab/processes/paths'
import { forgetImages } from '../images'
import { trustedAt } from '../../loading/located'
import {
  preparationKey,
  OWN_USE,
  prepareProject,
  type ProjectToPrepare,
  projectIn,
  projectNamed,
  projectsComparedIn,
  requireRequests,
} from './prepare'

export class WindowProjects {
  /** null = none is being prepared */
  progress: Text | null = null
  private readonly prepared = new Set<string>()
  private current: { stopping: AbortController; ended: Promise<unknown> } | null = null

  constructor(private readonly data: DataFolder) {}

  /** @throws FaultlineError `untrusted`, and then `unprepared`, for the project that the plan runs */
  requireIn(planText: string): void {
    this.require(projectIn(planText, homedir()))
  }

  /** The same for the projects that it compares. */
  requireComparedIn(planText: string): void {
    for (const project of projectsComparedIn(planText, homedir())) this.require(project)
  }

  /** The same for a system as a plan names it. */
  requireNamed(system: string): void {
    this.require(projectNamed(system, homedir()))
  }

  /** @throws FaultlineError as `prepareProject` does, for a project without requests, and for any other system */
  async prepare(file: string, use = OWN_USE): Promise<void> {
    if (!trustedAt(file, this.data, use).description.compose)
      throw new FaultlineError('usage', message.composeVerbs.noProject(file))
    const measuring = reserveMeasuring()
    forgetImages()
    const stopping = new AbortController()
    const show = (text: Text): void => void (this.progress = text)
    const listener = { signal: stopping.signal, onProgress: show, onNote: show }
    const preparing = prepareProject({ file, use }, { data: this.data, shown: file, ...listener })
    this.current = { stopping, ended: preparing.catch(() => null) }
    try {
      requireRequests(await preparing, file)
      this.prepared.add(preparationKey({ file, use }))
    } finally {
      measuring.release()
      this.current = this.progress = null
    }
  }

  /** Resolves when all that was started has ended. */
  async stop(): Promise<void> {
    this.current?.stopping.abort()
    await this.current?.ended
  }

  /** The next start prepares its projects again, since their code may have changed. */
  forget(): void {
    this.prepared.clear()
  }

  private require(project: ProjectToPrepare | null): void {
    if (!project || this.prepared.has(preparationKey(project))) return
    const { file, description, use } = project
    trustedAt(file, this.data, use)
    throw new FaultlineError('unprepared', message.composeVerbs.preparing(description.name), null, { file, use })
  }
}
