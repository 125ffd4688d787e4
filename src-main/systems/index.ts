/** The systems that plans can run on. To add one, write a folder that implements `System`, and list it here. */
import { FaultlineError } from '@shared/failure'
import type { Mixes } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { Description } from '@shared/descriptions/description'
import { VERSION } from '@shared/version'
import { findEtcd } from '../setup/etcd.mjs'
import type { SystemFactory } from '../cluster/system'
import { entryPath } from '../lab/processes/paths'
import { locateDescribed } from '../applications/loading/located'
import { etcdSystem } from './etcd/system'
import { faultlineSystem } from './faultline/system'

export interface LocatedSystem {
  /** with its version, as reports name it: `etcd 3.6.17` */
  name: string
  create: SystemFactory
  /** the file that describes it, if one does: its text, and what it says with the plan's variables */
  described?: { text: string; description: Description }
  /** the file that its nodes run; absent for a described system, which may have many */
  program?: string
  /** changes with the images of its containers; absent = it has none */
  imagesVersion?: string | undefined
  /** folders beside the lab's in which nodes keep their data; absent = none */
  otherFolders?: readonly string[]
}

/**
 * Finds the system of a plan on this computer. The first time, etcd may have to be downloaded or built.
 *
 * @param loads of the plan that will run; they decide which requests with the weight 0 can be sent
 * @throws FaultlineError `missing`
 */
export async function locateSystem(
  cluster: Pick<Plan['cluster'], 'system' | 'etcd' | 'described' | 'nodes' | 'services'>,
  loads: Mixes = [],
): Promise<LocatedSystem> {
  switch (cluster.system) {
    case 'described':
      return locateDescribed(cluster, loads)
    case 'faultline':
      return { name: `faultline ${VERSION}`, create: faultlineSystem, program: entryPath('node') }
    case 'etcd': {
      const found = await findEtcd({ log: (line: string) => process.stderr.write(`${line}\n`) })
      if (!found.ok) throw new FaultlineError('missing', found.message, found.remedy)
      return { name: `etcd ${found.version}`, create: etcdSystem(found.path, cluster.etcd.flags), program: found.path }
    }
  }
}
