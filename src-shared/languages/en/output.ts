/** Why a file that a command would write has to stay as it is. */

export const output = {
  obstacles: {
    input: (path: string) => `${path} is an input of this command.`,
    foreign: (path: string) => `${path} is not known to be Faultline's output.`,
    edited: (path: string) => `${path} was changed after Faultline wrote it.`,
    'other-purpose': (path: string) => `${path} is the output of another Faultline command.`,
    'read-only': (path: string) => `${path} is read-only.`,
    link: (path: string) => `${path} is a symbolic link.`,
    folder: (path: string) => `${path} is a folder.`,
  },
  chooseAnother: (option: string) => `Faultline does not replace it. Choose another ${option}.`,
  moveIt: (option: string) => `Faultline does not replace it. Move or delete it, or choose another ${option}.`,
  renamed: (name: string) => `It stays as it is, and the new file is ${name}.`,
  unwritable: (option: string, dir: string, reason: string) => `Nothing can be written to ${option} ${dir}: ${reason}`,
  historySaved: (path: string) => `The history was saved as ${path} instead.`,
}
