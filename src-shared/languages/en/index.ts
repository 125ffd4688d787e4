/** All English texts. A text with values is a function of them. */
import { archive } from './archive'
import { attempts } from './attempts'
import { blindSpots } from './blind-spots'
import { callReport } from './call-report'
import { causeNames, remedies, remediesAfterwards, remediesWithoutRaft } from './causes'
import { checkupAgenda } from './checkup-agenda'
import { checkupCalls } from './checkup-calls'
import { ownDrills } from './own-drills'
import { checkupReport } from './checkup-report'
import { checkups } from './checkups'
import { commands } from './commands'
import { composed } from './composed'
import { egress } from './egress'
import { comparisonAnswers } from './comparison-answers'
import { composeVerbs } from './compose-verbs'
import { configurations } from './configurations'
import { containerEngine } from './container-engine'
import { containerNodes } from './container-nodes'
import { containerLinks } from './container-links'
import { course } from './course'
import { opening } from './opening'
import { toldFaults } from './told-faults'
import { dataChecks } from './data-checks'
import { database } from './database'
import { debriefs } from './debriefs'
import { declaredChecks } from './declared-checks'
import { deployments } from './deployments'
import { descriptions } from './descriptions'
import { doctor } from './doctor'
import { drafts } from './drafts'
import { importers } from './importers'
import { effects } from './effects'
import { events } from './events'
import { evidence } from './evidence'
import { exercise } from './exercise'
import { exporting } from './exporting'
import { faultHelp } from './fault-help'
import { film } from './film'
import { footprints } from './footprints'
import { gates } from './gates'
import { grammar } from './grammar'
import { help } from './help'
import { histories } from './histories'
import { impact } from './impact'
import { input } from './input'
import { intent } from './intent'
import { interventions } from './interventions'
import { janitor } from './janitor'
import { journals } from './journals'
import { keyHelp } from './key-help'
import { judging } from './judging'
import { lab } from './lab'
import { labProject } from './lab-project'
import { lifeCycle } from './life-cycle'
import { linkExperiments } from './link-experiments'
import { links } from './links'
import { liveServices } from './live-services'
import { metricHelp } from './metric-help'
import { needs } from './needs'
import { node } from './node'
import { numbers } from './numbers'
import { ownParts } from './own-parts'
import { ownSystems } from './own-systems'
import { output } from './output'
import { parts } from './parts'
import { pasting } from './pasting'
import { planChecks } from './plan-checks'
import { planEnv } from './plan-env'
import { planFields } from './plan-fields'
import { planSections } from './plan-sections'
import { planSyntax } from './plan-syntax'
import { planValues } from './plan-values'
import { planning } from './planning'
import { platform } from './platform'
import { postmortems } from './postmortems'
import { powerCut } from './power-cut'
import { processes } from './processes'
import { reading } from './reading'
import { recording } from './recording'
import { recovering } from './recovering'
import { repeats } from './repeats'
import { recordings } from './recordings'
import { requests } from './requests'
import { results } from './results'
import { scenarios } from './scenarios'
import { serviceFacts } from './service-facts'
import { services } from './services'
import { setup } from './setup.mjs'
import { shell } from './shell'
import { simulator } from './simulator'
import { stores } from './stores'
import { story } from './story'
import { studies } from './studies'
import { surveys } from './surveys'
import { systems } from './systems'
import { thirdParties } from './third-parties'
import { training } from './training'
import { usage } from './usage'
import { versions } from './versions'
import { warming } from './warming'
import { weaknesses } from './weaknesses'
import { workers } from './workers'
import { window } from './window'

/** The texts in the files that ship. Other languages have them by their English form. */
const shipped: Readonly<Record<string, string>> = {}

export const texts = {
  archive,
  attempts,
  blindSpots,
  callReport,
  causeNames,
  checkupAgenda,
  checkupCalls,
  ownDrills,
  checkupReport,
  checkups,
  commands,
  comparisonAnswers,
  composed,
  egress,
  composeVerbs,
  configurations,
  containerEngine,
  containerNodes,
  containerLinks,
  course,
  opening,
  toldFaults,
  dataChecks,
  database,
  debriefs,
  declaredChecks,
  deployments,
  descriptions,
  doctor,
  drafts,
  recordings,
  importers,
  effects,
  events,
  evidence,
  exercise,
  exporting,
  faultHelp,
  film,
  footprints,
  gates,
  grammar,
  help,
  histories,
  impact,
  input,
  intent,
  interventions,
  janitor,
  journals,
  keyHelp,
  judging,
  lab,
  labProject,
  lifeCycle,
  linkExperiments,
  links,
  liveServices,
  metricHelp,
  needs,
  node,
  numbers,
  output,
  ownParts,
  parts,
  ownSystems,
  pasting,
  planChecks,
  planEnv,
  planFields,
  planSections,
  planSyntax,
  planValues,
  planning,
  platform,
  postmortems,
  powerCut,
  processes,
  reading,
  recording,
  recovering,
  remedies,
  remediesAfterwards,
  remediesWithoutRaft,
  repeats,
  requests,
  results,
  scenarios,
  serviceFacts,
  services,
  setup,
  shell,
  shipped,
  simulator,
  stores,
  story,
  studies,
  surveys,
  systems,
  thirdParties,
  training,
  usage,
  versions,
  warming,
  weaknesses,
  workers,
  window,
}
