/** Drills on a team's own system: those that a check-up's weaknesses become, and the search for that system. */
import type { Text } from '../text'
import { listed, plural } from './grammar'

export const ownDrills = {
  finding: {
    option: 'with the id of a check-up: play its weakness number N; without it, the weaknesses are listed',
    hint: (checkup: string, number: number) =>
      `Play a weakness as a drill: faultline drill ${checkup} --finding ${number}`,
    none: 'This check-up names no weaknesses.',
    noDrill: (reason: Text) => `No drill: ${reason}`,
    noSuch: (number: number, count: number) =>
      `There is no weakness ${number}: this check-up has ${plural(count, 'weakness', 'weaknesses')}.`,
    refused: (title: Text, reason: Text) => `“${title}” can’t be played as a drill. ${reason}`,
    needsCheckup: (name: string) => `--finding needs the id of a check-up, and "${name}" is not one.`,
    areListed: '`faultline checkup` lists the recorded check-ups.',
  },
  refusals: {
    betweenServices: 'It shows only in the behaviour of the services, not in the answers that users get.',
    singleCall: 'It affects a single call, which nobody would notice among all requests.',
    inData: 'Only a check of the data shows it, and a trainee has no such check.',
    onlyWarm: 'It showed only after other experiments, and a drill starts a fresh system.',
    unnoticed: 'Too few requests were affected to miss the objective clearly.',
    brief: 'The system recovers by itself before a trainee could act.',
    noFault: 'It shows without a fault, so the drill would have no healthy start.',
    noRun: 'The run that showed it is no longer stored.',
    changed: (problem: Text) => `Its experiment no longer fits the description: ${problem}`,
  },
  story: {
    brief: 'You are on call for your own system. Learn what normal looks like, and keep it working for its users.',
    support: 'Customer support',
    complaint: 'Customers report that their requests fail or take too long.',
    complaints: {
      wait: (requests: string[]) => `Customers wait too long for answers to their ${listed(requests)} requests.`,
      error: (requests: string[]) => `Customers get errors for their ${listed(requests)} requests.`,
      wrong: (requests: string[]) => `Customers get wrong answers to their ${listed(requests)} requests.`,
    },
    cause: (title: string, experiment: string | null, evidence: string) =>
      `The check-up found: ${title}. ${experiment === null ? '' : `Experiment: ${experiment}. `}${evidence}`,
    restart: (targets: string[]) => `Restart ${listed(targets)}.`,
    deploy: (settings: string[]) => `Set ${listed(settings)}.`,
  },
  system: {
    option: 'for a sealed drill: the description of its system on this computer',
    missing: (name: string | null, path: string) =>
      `This drill needs ${name === null ? 'a system' : `the system “${name}”`}, which its author had in ${path}. It was not found on this computer.`,
    nameIt: 'Run the command in your clone, or name the description with --system FILE.',
    openAgain: 'Open the drill again, and choose the description in your clone.',
    choose: (name: string) => `Choose the description of “${name}” for this drill`,
    notFitting: (file: string) => `${file} doesn’t describe the system that this drill needs.`,
    onlySealed: '--system needs a sealed drill on a system of your own.',
  },
}
