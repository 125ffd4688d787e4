/** The accounts and the seed data of parts. */
export const parts = {
  help: {
    password: 'the password of the user; it can be a secret, such as ${env.DB_PASSWORD}',
    seed: 'files or folders with data that the part loads once, before its callers start, e.g. [schema.sql, rows.sql]',
    setup: 'a command that runs after each start, when the node has passed `ready`, e.g. to create accounts',
    loaders: 'for each extension of a seed file, such as .sql, the command that loads ${file} into the server',
    neededFor: 'extensions of seed files, if only their loaders need the program',
  },
  unknownLogin: (service: string, key: string) =>
    `Faultline can't tell which ${key} a caller of ${service} uses, so its login may fail; set \`${key}\` at ${service}`,
  severalPasswords: (service: string, user: string) =>
    `the user ${user} of ${service} is given different passwords, and gets only one: that of ${service} itself, or else that of the first caller`,
  takesNoSeed: (part: string) => `${part} can't load seed data`,
  placeholderInSeed: "the path of a seed file can't contain placeholders; it is relative to the description",
  notExtension: (extension: string) => `"${extension}" is not a valid file extension`,
  noSeed: (service: string, entry: string, path: string) =>
    `The seed ${entry} of ${service} was not found: there is no file or folder ${path}.`,
  nothingToLoad: (service: string, entry: string, part: string, extensions: readonly string[]) =>
    `The seed ${entry} of ${service} has nothing to load. ${part} loads files that end in ${extensions.join(', ')}, also with .gz after that.`,
  settingUp: 'its setup is running',
  loading: (file: string) => `it is loading ${file}`,
  setupFailed: (node: string, output: string) => `The setup of ${node} failed: ${output}`,
  seedFailed: (service: string, file: string, output: string) =>
    `${service} could not load the seed ${file}: ${output}`,
  disclosed: 'seed data, which can run commands',
}
