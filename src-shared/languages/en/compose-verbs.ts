/** What the verbs and the window say when they run a compose project. */
import { grammar, listed, plural } from './grammar'

export const composeVerbs = {
  dialog: { title: 'Choose the compose file of your project', files: 'Compose files' },
  noComposeFile: (folder: string) => `${folder} is a folder without a compose file.`,
  nameFile: 'Name a description or a compose file.',
  usesDescription: (description: string, composeFile: string) =>
    `Using ${description}, which describes ${composeFile}.`,
  /** the first lines of a new description */
  header: '# Runs the compose project as it is. `faultline handbook compose` explains what you can add.',
  simpler: (file: string) =>
    `With Docker or Podman, \`faultline checkup ${file}\` runs the project as it is, without a draft.`,
  planFor: (file: string) => `To write a plan for this project: faultline new --system ${file}`,

  preparing: (name: string) => `Preparing the images of ${name}`,
  surveying: (name: string) => `Starting ${name} once, to find its ports and links.`,
  surveyStep: (step: string, place: string) => `Finding ports and links: ${step} ${place}`,
  canceled: 'Stopped before anything was measured.',
  failed: (name: string) => `${name} failed when it was started to find its links.`,
  seeSteps: (file: string) => `\`faultline system try ${file}\` shows every step.`,
  contents: (services: number, steps: number, links: string[], more: number) =>
    `${grammar.and([
      plural(services, 'service'),
      ...(steps > 0 ? [plural(steps, 'one-time step')] : []),
      links.length === 0 ? 'no link' : plural(links.length + more, 'link'),
    ])}${links.length === 0 ? '' : ` (${links.join(', ')}${more > 0 ? ', …' : ''})`}`,
  found: (contents: string) => `Found ${contents}.`,
  foundBefore: (contents: string, file: string) =>
    `An earlier start found ${contents}. \`faultline system try ${file}\` updates this.`,
  warnings: (count: number, file: string) =>
    `That start had ${plural(count, 'warning')}, which \`faultline system try ${file}\` explains.`,
  notSurveyed: (file: string) =>
    `The links of this project are not known yet, so every possible one is assumed. The first run finds them, and so does \`faultline system try ${file}\`.`,
  allExperiments:
    'The links of this project are not known yet. The check-up starts it once to find them, and then runs all experiments.',
  unseenLink: (target: string, from: string, to: string, links: readonly string[]) =>
    `there is no link for "${target}", because ${from} was not seen to call ${to}${links.length === 0 ? '' : ` (the links are ${listed(links)})`}. If it does, record requests that use this link with \`faultline record\`, or write \`calls: [${to}]\` under \`services.${from}\` in the description`,

  page: (route: string, service: string) => `${route} of ${service}`,
  onlyPages: (pages: string[], file: string) =>
    `No requests are described, so the load consists of the pages that were found: ${grammar.series(pages)}. \`faultline record ${file}\` gives better ones.`,
  noRequests: (name: string) => `${name} has no requests, and no page of it was found that could serve as one.`,
  howToRecord: (file: string) =>
    `Record some with \`faultline record ${file}\`, or with “Record” on the Systems screen of the window.`,
  offerRecording: 'Record some now, in your browser or with curl? [Y/n]',
}
