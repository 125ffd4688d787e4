/**
 * Gives the page its only access to the shell: four functions and no Electron object. The shell validates every call.
 */
import { contextBridge, ipcRenderer, type IpcRendererEvent } from 'electron'
import type { Bridge } from '@shared/api/contract'
import { CALL_IPC, STUDY_IPC, ENGINE_IPC, LIVE_IPC } from './bridge-channels'

function subscribe<T>(channel: string, listener: (value: T) => void): () => void {
  const relay = (_event: IpcRendererEvent, value: T): void => listener(value)
  ipcRenderer.on(channel, relay)
  return () => {
    ipcRenderer.off(channel, relay)
  }
}

const bridge: Bridge = {
  call: (channel, request) => ipcRenderer.invoke(CALL_IPC, channel, request),
  onLive: (listener) => subscribe(LIVE_IPC, listener),
  onStudy: (listener) => subscribe(STUDY_IPC, listener),
  onEngine: (listener) => subscribe(ENGINE_IPC, listener),
}

contextBridge.exposeInMainWorld('faultline', bridge)
