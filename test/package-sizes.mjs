/** The largest size of each package in MB, by the end of its name. Of the npm package, the Chinese font takes 4.5 MB. */
export const PACKAGE_MB_MAX = { tgz: 8, 'tar.gz': 200, deb: 200 }
