/** The texts of this folder. `npm run build` writes this file. */
import { archive } from './archive'
import { attempts } from './attempts'
import { blindSpots } from './blind-spots'
import { callReport } from './call-report'
import { causeNames, remedies, remediesAfterwards, remediesWithoutRaft } from './causes'
import { checkupAgenda } from './checkup-agenda'
import { checkupCalls } from './checkup-calls'
import { checkupFacts } from './checkup-facts'
import { checkupReport } from './checkup-report'
import { checkups } from './checkups'
import { commands } from './commands'
import { comparisonAnswers } from './comparison-answers'
import { composeVerbs } from './compose-verbs'
import { composed } from './composed'
import { configurations } from './configurations'
import { containerEngine } from './container-engine'
import { containerLinks } from './container-links'
import { containerNodes } from './container-nodes'
import { course } from './course'
import { dataChecks } from './data-checks'
import { database } from './database'
import { debriefs } from './debriefs'
import { declaredChecks } from './declared-checks'
import { deployments } from './deployments'
import { descriptions } from './descriptions'
import { doctor } from './doctor'
import { drafts } from './drafts'
import { effects } from './effects'
import { egress } from './egress'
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
import { importers } from './importers'
import { input } from './input'
import { intent } from './intent'
import { interventions } from './interventions'
import { janitor } from './janitor'
import { journals } from './journals'
import { judging } from './judging'
import { keyHelp } from './key-help'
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
import { openQuestions } from './open-questions'
import { opening } from './opening'
import { output } from './output'
import { ownDrills } from './own-drills'
import { ownParts } from './own-parts'
import { ownSystems } from './own-systems'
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
import { recheck } from './recheck'
import { recording } from './recording'
import { recordings } from './recordings'
import { recovering } from './recovering'
import { repeats } from './repeats'
import { requests } from './requests'
import { results } from './results'
import { scenarios } from './scenarios'
import { serviceFacts } from './service-facts'
import { services } from './services'
import { setup } from './setup.mjs'
import { shell } from './shell'
import { shipped } from './shipped'
import { simulator } from './simulator'
import { stores } from './stores'
import { story } from './story'
import { studies } from './studies'
import { surveys } from './surveys'
import { systems } from './systems'
import { thirdParties } from './third-parties'
import { timeoutReport } from './timeout-report'
import { timeoutValues } from './timeout-values'
import { timeouts } from './timeouts'
import { toldFaults } from './told-faults'
import { training } from './training'
import { unreadLinks } from './unread-links'
import { usage } from './usage'
import { versions } from './versions'
import { warming } from './warming'
import { weaknesses } from './weaknesses'
import { window } from './window'
import { workers } from './workers'

export const texts = {
  archive,
  attempts,
  blindSpots,
  callReport,
  causeNames,
  checkupAgenda,
  checkupCalls,
  checkupFacts,
  checkupReport,
  checkups,
  commands,
  comparisonAnswers,
  composeVerbs,
  composed,
  configurations,
  containerEngine,
  containerLinks,
  containerNodes,
  course,
  dataChecks,
  database,
  debriefs,
  declaredChecks,
  deployments,
  descriptions,
  doctor,
  drafts,
  effects,
  egress,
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
  importers,
  input,
  intent,
  interventions,
  janitor,
  journals,
  judging,
  keyHelp,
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
  openQuestions,
  opening,
  output,
  ownDrills,
  ownParts,
  ownSystems,
  parts,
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
  recheck,
  recording,
  recordings,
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
  timeoutReport,
  timeoutValues,
  timeouts,
  toldFaults,
  training,
  unreadLinks,
  usage,
  versions,
  warming,
  weaknesses,
  window,
  workers,
}
