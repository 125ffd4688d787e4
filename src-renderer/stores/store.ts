/**
 * Creates the stores. The window has one of each, which exists once its module is loaded, so whoever needs a store only
 * imports it.
 */
import { createPinia, defineStore } from 'pinia'

export const pinia = createPinia()

export const createStore = <T extends object>(name: string, setup: () => T) => defineStore(name, setup)(pinia)
