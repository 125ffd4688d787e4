/** Texts about systems that files describe. */
import { listed } from '../grammar'

export const systems = {
  file: 'A description…',
  trust: {
    title: (name: string) => `Run the commands of ${name}?`,
    text: (file: string, variables: readonly string[]) =>
      `${variables.length === 0 ? `${file} is new here, or the file or something that it runs has changed.` : `${file} gets a value for ${listed(variables)} that is not in its description.`} It runs all of this on your computer:`,
    sections: {
      containers: 'Containers',
      commands: 'Commands',
      programs: 'Programs',
      env: 'Environment variables',
      files: 'Files for each node',
      values: 'Values',
      settings: 'Settings',
      requests: 'Requests to the nodes',
      data: 'What the containers get in place of your data',
      host: 'What it can reach on this computer and beyond',
    },
    scope:
      'The remaining placeholders become the name, folder and ports of each node. Your answer covers this file in this folder, with any settings, and with other amounts for variables, such as timeouts and sizes. For a search, it also covers the values between its two ends. Faultline does not check the programs and scripts that it names.',
    changedText: (file: string, variables: readonly string[]) =>
      `${variables.length === 0 ? `${file}, or something that it runs, has changed.` : `${file} gets a value for ${listed(variables)} that is not in its description.`} These are the differences from the list that you last accepted:`,
    unchangedText: (file: string) =>
      `${file}, or something that it runs, has changed. The list of what it runs is the same as the one that you last accepted.`,
    unlisted: 'The change is in a part that the list leaves out, such as a comment, a limit or a container’s variable.',
    changes: 'Changes',
    kinds: { added: 'New', changed: 'Changed', removed: 'Removed' },
    marks: { added: 'now', removed: 'before' },
    sameLines: (n: number) => (n === 1 ? '1 unchanged line' : `${n} unchanged lines`),
    everything: (n: number) => `Everything that it runs (${n})`,
    run: 'Run them',
    cancel: 'Cancel',
  },
  /** kinds of settings, beside their fields */
  kinds: {
    duration: 'e.g. 500ms, 5s',
    size: 'e.g. 16MiB',
    integer: 'whole number',
    flag: 'on or off',
    choice: 'choice',
    text: '',
  },
}
