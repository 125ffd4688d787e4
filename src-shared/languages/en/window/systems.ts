/** Texts about systems that files describe. */
export const systems = {
  file: 'A description…',
  trust: {
    title: 'Run the commands of {name}?',
    text: '{file} is new here, or has changed. It runs these commands on this computer:',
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
} as const
