/** The IPC message with which the page requests a channel to the engine. */
export const engineRequest = 'engine-wanted';
/** The reply, which carries the channel's port. */
export const engineChannel = 'engine';
