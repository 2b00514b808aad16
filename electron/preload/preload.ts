// The only connection between the page and the application: it gives the page one end of a channel to the engine, and nothing
// else.
import { contextBridge, ipcRenderer } from 'electron';
import { engineRequest, engineChannel } from '../desktop/channels.ts';

// its presence tells the page that it runs in the desktop application
contextBridge.exposeInMainWorld('barque', {});

// the page requests a channel to the engine with this message
window.addEventListener('message', ({ source, data }) => {
  if (source === window && data === 'barque-engine-wanted') ipcRenderer.send(engineRequest);
});
ipcRenderer.on(engineChannel, ({ ports }) => {
  window.postMessage('barque-engine', window.location.origin, ports);
});
