/** The lab's copy of a compose project: its images, its data and its containers. */
import { listed } from './grammar'

export const labProject = {
  pulling: (images: readonly string[]) => `Pulling ${listed(images)}…`,
  building: (services: readonly string[]) =>
    `Building the ${services.length === 1 ? 'image' : 'images'} of ${listed(services)}…`,
  neverPulled: (image: string) => `The engine doesn't have the image ${image}, and its pull_policy is never.`,
  otherPlatform: (image: string, found: string, wanted: string) =>
    `The engine has ${image} for ${found}, and the project asks for ${wanted}. A pull would replace your image, so Faultline leaves that to you.`,
  pullPlatform: (image: string, platform: string) => `Run \`docker pull --platform ${platform} ${image}\`.`,
  emulated: (image: string, found: string, own: string) =>
    `The engine runs on ${own}, but has ${image} only for ${found}. Faultline's own containers then need emulation, which slows down every link. Run \`docker pull --platform linux/${own} ${image}\`, or set FAULTLINE_STAND_IN_IMAGE to another image with Node.`,
  builtOnOthers: (services: readonly string[]) =>
    `Other images are built on the image of ${listed(services)}. The lab doesn't move your tags, so for that it needs Docker with buildx, and Compose 2.33 or later. Without them, use stages of one Dockerfile.`,
  otherStandInImage: (image: string) =>
    `Faultline itself needs ${image}. To use another image with Node 22 or later, set FAULTLINE_STAND_IN_IMAGE.`,

  tooLarge: (path: string, gigabytes: number, files: number) =>
    `The lab's containers get copies of the folders that they can write to, and these exceed the limit of ${gigabytes} GB or ${files.toLocaleString('en')} files. The largest part that was counted is ${path}.`,
  notCopied: (path: string, code: string) => `Could not copy ${path} for the lab's containers (${code}).`,
  copyLess: (empty: string, mount: string) => `${empty} ${mount}`,
  beginEmpty: (path: string) =>
    `If the services can start without its content, write empty: [${path}] under compose in the description.`,
  emptyParts: "In the description, list the large subfolders that the services don't need in empty under compose.",
  mountReadOnly: (path: string) => `If they only read ${path}, mount it with :ro.`,
  copiedThoughRead: (path: string) =>
    `${path} is read-only, but it is copied if it may have a socket, has the option z, or lacks a path that is mounted. Create that path, or mount only the parts that the services need.`,
  copierFailed: (output: string) => `The container that copies the mounted folders failed. Its output ends: ${output}`,
  mayBeTorn: (node: string, paths: readonly string[]) =>
    `${node} got a copy of ${listed(paths)}. If a running database was writing there, the copy may be inconsistent or locked. Stop your own project, or list the folder under compose.empty in the description.`,

  notAlone: (containers: readonly string[]) =>
    `A service of this project has the container engine's socket, so the lab can't run beside ${listed(containers)}. The service would see your containers too: a proxy such as Traefik would send the load to them, and yours would send real requests to the lab.`,
  stopNeighbours: (containers: readonly string[]) =>
    `Run \`docker stop ${containers.join(' ')}\` first, or list the service with the socket in without under compose in the description.`,

  unsetVariable: (name: string) =>
    `A secret or a config of the project comes from the variable ${name}, which is not set.`,
  hookFailed: (hook: string, node: string, code: number) => `A ${hook} hook of ${node} failed with exit code ${code}.`,
}
