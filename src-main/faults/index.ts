/** The observers of all faults. */
import type { faultDefinitions, FaultKind } from '@shared/plan/faults'
import { clockObservers } from './clock'
import { connectionObservers } from './connection'
import { deployObservers } from './deploy'
import type { FaultObserver, ObserversOf } from './fault'
import { messageObservers } from './message'
import { nameObservers } from './names'
import { operatorObservers } from './operator'
import { partitionObservers } from './partition'
import { processObservers } from './process'
import { resourceObservers } from './resource'
import { singleCallObservers } from './single-calls'
import { slowLinkObservers } from './slow-link'
import { storageObservers } from './storage'
import { trafficObservers } from './traffic'

const observers: ObserversOf<typeof faultDefinitions> = {
  ...processObservers,
  ...deployObservers,
  ...slowLinkObservers,
  ...partitionObservers,
  ...connectionObservers,
  ...nameObservers,
  ...singleCallObservers,
  ...messageObservers,
  ...storageObservers,
  ...clockObservers,
  ...resourceObservers,
  ...trafficObservers,
  ...operatorObservers,
}

export const observerOf = (kind: FaultKind): FaultObserver => observers[kind]
