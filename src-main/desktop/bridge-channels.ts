/** Names of the Electron channels between shell and preload script. Pages can't use them. */
export const CALL_IPC = 'faultline:call'
export const LIVE_IPC = 'faultline:live'
export const STUDY_IPC = 'faultline:study'
export const ENGINE_IPC = 'faultline:engine'
