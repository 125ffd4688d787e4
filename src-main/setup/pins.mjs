// Reads resources/pins.json, which pins the external programs with their versions, addresses and checksums.
import fs from 'node:fs'
import { inRoot } from './places.mjs'

/**
 * @typedef {object} ToxiproxyPin
 * @property {string} version
 * @property {string} goPackage argument for `go build`
 * @property {string} goVersionVariable the variable that `-version` prints
 * @property {string} release address of the release asset, up to the platform's name
 * @property {Record<string, string>} sha256 hex, by platform name
 *
 * @typedef {object} ElectronSubstitute
 * @property {string} version of the Electron inside
 * @property {string} platform the only supported platform
 * @property {string} npmPackage name@version
 * @property {string} sha512 base64, of the package's tarball
 * @property {string} archive the zip inside the tarball
 * @property {string} archiveFolder the folder inside the zip
 * @property {string} archiveExecutable the program inside that folder
 *
 * @typedef {{ toxiproxy: ToxiproxyPin, etcd: { version: string }, electronBuilder: { version: string }, electronSubstitute: ElectronSubstitute }} Pins
 */

/** @returns {Pins} */
export const readPins = () => JSON.parse(fs.readFileSync(inRoot('resources', 'pins.json'), 'utf8'))
