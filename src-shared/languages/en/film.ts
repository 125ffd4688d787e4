/**
 * The texts of the player, in the window and in a film's file. That contains them as data, so there are no functions.
 */
export const film = {
  name: 'Film',
  save: 'Save film',
  saveTitle: 'Saves one HTML file that plays this run in any browser, without a network',
  film: 'Film of the run',
  play: 'Play',
  pause: 'Pause',
  time: 'Time since load start',
  previous: 'Previous event',
  next: 'Next event',
  speed: 'Speed',
  copy: 'Copy link',
  copied: 'Copied',
  notCopied: 'See the address bar',
  copyTitle: 'Copy the address of this moment',
  events: 'Events',
  report: 'Report',
  keys: 'Space: play · , . events · [ ] faults · < > speed',
  availability: 'Availability',
  max: 'Max latency',
  faults: 'Active faults',
  noFaults: 'none',
  leads: '{node} leads',
  noLeader: 'No leader',
  leaderless: 'for {time}',
}
