/** What the verbs and the window say when they run a compose project. */
import { grammar, listed, plural } from './grammar'

export const composeVerbs = {
  dialog: { title: 'Choose the compose file of your project', files: 'Compose files' },
  noComposeFile: (folder: string) => `${folder} is a folder without a compose file.`,
  noProject: (file: string) => `${file} is not a compose project.`,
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
  surveyingAgain: (name: string) => `Starting ${name} once with these values, since they may change its links.`,
  surveyStep: (step: string, place: string) => `Finding ports and links: ${step} ${place}`,
  canceled: 'Stopped before anything was measured.',
  failed: (name: string) => `The start that finds the links of ${name} has failed.`,
  seeSteps: (file: string) => `\`faultline system try ${file}\` shows every step.`,
  contents: (services: number, steps: number, links: string[], more: number) =>
    `${grammar.and([
      plural(services, 'service'),
      ...(steps > 0 ? [plural(steps, 'one-time step')] : []),
      links.length === 0 ? 'no links' : plural(links.length + more, 'link'),
    ])}${links.length === 0 ? '' : ` (${links.join(', ')}${more > 0 ? ', …' : ''})`}`,
  found: (contents: string) => `Found ${contents}.`,
  foundBefore: (contents: string, file: string) =>
    `An earlier start found ${contents}. \`faultline system try ${file}\` updates this.`,
  problems: (failures: number, warnings: number, file: string) =>
    `That start had ${grammar.and([...(failures > 0 ? [plural(failures, 'failed step')] : []), ...(warnings > 0 ? [plural(warnings, 'warning')] : [])])}. \`faultline system try ${file}\` shows the details.`,
  notSurveyed: (file: string) =>
    `The links of this project are not known yet, so any link is accepted for now. The first run finds them, and so does \`faultline system try ${file}\`.`,
  allExperiments:
    'The links of this project are not known yet. The check-up starts it once to find them, and then runs all experiments.',
  unseenLink: (target: string, from: string, to: string, links: readonly string[]) =>
    `there is no link for "${target}", because ${from} was not seen to call ${to}${links.length === 0 ? '' : ` (the links are ${listed(links)})`}. If it does, record requests that use this link (see \`faultline record --help\`), or write \`calls: [${to}]\` under \`services.${from}\` in the description`,

  page: (route: string, service: string) => `${route} on ${service}`,
  onlyPages: (pages: string[], file: string) =>
    `No requests are described, so the load consists of the pages that were found: ${grammar.series(pages)}. \`faultline record ${file}\` records more realistic requests.`,
  noRequests: (name: string) => `${name} has no requests, and none of its pages returned 2xx.`,
  howToRecord: (file: string) =>
    `Record some with \`faultline record ${file}\`, or with “Record” on the Systems screen of the window.`,
  offerRecording: 'Record some now, in your browser or with curl? [Y/n]',
}
