/** The verb `sim`, which runs clusters in virtual time: with faults, or only elections. */
import type { Verb } from '../verb'
import { simElection } from './sim-election'
import { simSeeds } from './sim-seeds'

export const sim: Verb = { example: 'faultline sim --seeds 1000 --faults all', forms: [simSeeds, simElection] }
