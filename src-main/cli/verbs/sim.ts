/** The verb `sim`, which runs clusters in virtual time: with faults, or only elections. */
import { FaultlineError } from '@shared/failure'
import { optionsIn, type Verb } from '../verb'
import { electionHelp, simElection } from './sim-election'
import { seedHelp, simSeeds } from './sim-seeds'

export const sim: Verb = {
  name: 'sim',
  usage:
    '[--seeds N|A..B] [--nodes N] [--faults all|none] | sim election [--timeout 150..300] [--broadcast 15] [--trials 1000] …',
  summary:
    'runs whole clusters in virtual time and checks every step; sim election: measures the time without a leader',
  example: 'faultline sim --seeds 1000 --faults all',
  words: [0, 1],
  help: `${seedHelp}\n\nsim election:\n${electionHelp}`,
  async run(args) {
    const [what] = args.positionals
    if (what === 'election') return simElection(args)
    if (what !== undefined)
      throw new FaultlineError('usage', `"${what}" is not a valid simulation`, 'use sim, or sim election')
    const stray = Object.keys(optionsIn(electionHelp)).find(
      (name) => name !== 'nodes' && args.values[name] !== undefined,
    )
    if (stray !== undefined)
      throw new FaultlineError('usage', `sim without "election" takes no --${stray}`, '--seeds N chooses the worlds')
    return simSeeds(args)
  },
}
