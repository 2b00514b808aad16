import { openEngine } from '../../electron/engine/api/engine.ts';
import { serve } from '../../electron/engine/api/serve.ts';
import { connectEngine } from '../../renderer/api/client.ts';
import { portPair } from '../fixtures/engine.ts';
import { describeEngine } from './engine-contract.ts';

describeEngine('in this process, behind a port', async (folders) => {
  const engine = openEngine({ ...folders, host: 'web', version: '0.0.0' });
  const connectClient = () => {
    const [clientPort, enginePort] = portPair();
    serve(engine.api, enginePort);
    return Promise.resolve(connectEngine(clientPort));
  };
  return { engine: await connectClient(), reconnect: connectClient, close: engine.close };
});
