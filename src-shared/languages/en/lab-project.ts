/** The lab's copy of a compose project: its images, its data and its containers. */
import { listed } from './grammar'

export const labProject = {
  pulling: (images: readonly string[]) => `Pulling ${listed(images)}…`,
  building: (services: readonly string[]) =>
    `Building the ${services.length === 1 ? 'image' : 'images'} of ${listed(services)}…`,
  neverPulled: (image: string) => `The engine doesn't have the image ${image}, and its pull_policy is never.`,
  otherStandInImage: (image: string) =>
    `Faultline itself needs ${image}. To use another image with Node 22 or later, set FAULTLINE_STAND_IN_IMAGE.`,

  tooLarge: (path: string, gigabytes: number, files: number) =>
    `The lab's containers get copies of the folders that they can write to, and these exceed the limit of ${gigabytes} GB or ${files.toLocaleString('en')} files. The largest part that was counted is ${path}.`,
  notCopied: (path: string, code: string) => `Could not copy ${path} for the lab's containers (${code}).`,
  beginEmpty: (path: string) =>
    `If the services can start without its content, write empty: [${path}] under compose in the description. If they only read a folder, mount it with :ro.`,
  copierFailed: (output: string) => `The container that copies the mounted folders failed. Its output ends: ${output}`,
  mayBeTorn: (node: string, paths: readonly string[]) =>
    `${node} got a copy of ${listed(paths)}. If a running database was writing there, the copy may be inconsistent or locked. Stop your own project, or list the folder under compose.empty in the description.`,

  unsetVariable: (name: string) =>
    `A secret or a config of the project comes from the variable ${name}, which is not set.`,
  hookFailed: (hook: string, node: string, code: number) => `A ${hook} hook of ${node} failed with exit code ${code}.`,
}
