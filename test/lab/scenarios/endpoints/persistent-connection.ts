import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { argvInLab } from '../../lab.ts';
import type { Stage } from '../stage.ts';

/** A client-go client with one long-lived HTTP/2 connection, like that of a kubelet or a controller. */
export interface PersistentConnection {
  /** The address of the API server that answers on it. @throws if none does within a second */
  readonly server: () => Promise<string>;
  readonly close: () => void;
}

const versions = z.object({ serverAddressByClientCIDRs: z.tuple([z.object({ serverAddress: z.string() })]) });

/** @param kubectl the command, with its kubeconfig */
export async function openPersistentConnection(
  { lab, signal, directory }: Stage,
  kubectl: readonly string[],
): Promise<PersistentConnection> {
  const socketPath = join(await directory(), 'proxy');
  const [file, ...args] = argvInLab(lab, [...kubectl, 'proxy', '--unix-socket', socketPath]);
  const child = spawn(file, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const close = () => void child.kill();
  signal.addEventListener('abort', close);
  await Promise.race([
    once(child.stdout, 'data', { signal }),
    once(child, 'exit').then(() => Promise.reject(new Error('kubectl proxy did not start'))),
  ]);
  const server = async () => {
    const body = await new Promise<string>((resolve, reject) => {
      get({ socketPath, path: '/api', signal: AbortSignal.timeout(1000) }, (response) => resolve(text(response))).on(
        'error',
        reject,
      );
    });
    return versions.parse(JSON.parse(body)).serverAddressByClientCIDRs[0].serverAddress.replace(/:\d+$/, '');
  };
  return { server, close };
}
