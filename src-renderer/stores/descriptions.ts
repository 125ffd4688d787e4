/** The descriptions with which the window reads plans. `systems.ts` replaces the value whenever it has read another one. */
import { shallowRef } from 'vue'
import { noDescriptions } from '@shared/descriptions/in-plan'

export const descriptions = shallowRef(noDescriptions)
