// The engine process of the desktop application. It has no window and survives page reloads.
import type { MessagePortMain } from 'electron';
import manifest from '../../package.json' with { type: 'json' };
import type { Port } from '../../shared/contract/wire.ts';
import { openEngine } from '../engine/api/engine.ts';
import { resolveFolders } from '../engine/use-cases/folders.ts';
import { serve } from '../engine/api/serve.ts';
import { letHeapGrow } from '../runtime/heap.ts';
import { type FromEngineProcess, toEngine } from './engine-messages.ts';
import { SystemProtector } from './system-protector.ts';

letHeapGrow();
const send = (message: FromEngineProcess) => process.parentPort.postMessage(message);
let protector: SystemProtector | undefined;
const engine = openEngine({
  ...resolveFolders(process.env),
  host: 'desktop',
  version: manifest.version,
  systemProtector: () => protector,
  onQuestion: () => send({ type: 'asked' }), // a run is waiting at a prompt
});
engine.onBusy((busy) => send({ type: 'busy', busy }));

process.parentPort.on('message', ({ data, ports: [port] }) => {
  const message = toEngine.parse(data);
  switch (message.type) {
    case 'connect':
      if (port !== undefined) serve(engine.api, adaptPort(port));
      break;
    // the main process reports which OS keyring is available
    case 'keeper':
      protector = message.name === undefined ? undefined : new SystemProtector(message.name, send);
      break;
    // the keyring's reply to an encrypt or decrypt request
    case 'kept':
      protector?.handleReply(message);
      break;
    case 'close':
      void engine.close().finally(() => process.exit(0));
  }
});

const adaptPort = (port: MessagePortMain): Port => ({
  send: (message) => port.postMessage(message),
  onMessage: (listener) => {
    port.on('message', ({ data }) => listener(data));
    port.start();
  },
  onClose: (listener) => void port.on('close', listener),
  close: () => port.close(),
});
