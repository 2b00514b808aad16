import { readFile } from 'node:fs/promises';
import { Agent, request } from 'node:http';
import { connect, createSecureContext } from 'node:tls';
import { readKubeconfig } from './kubeconfig.ts';
import type { Probe } from './probe.ts';

/** The time limit of a request in ms. */
const timeoutMs = 1000;

export interface ApiRequest {
  readonly method: string;
  readonly path: string;
  readonly contentType?: string;
  readonly body?: string;
}

/**
 * Sends a request to the Kubernetes API and returns its result. Uses a new connection each time, unless connections are reused.
 */
export type Send = (request: ApiRequest) => Promise<Pick<Probe, 'sent' | 'done' | 'ok' | 'why'>>;

/** From a monotonic clock that other processes share. */
export const now = (): number => performance.timeOrigin + performance.now();

/**
 * A client outside of the cluster, with the credentials of a kubeconfig. With `reuse` it keeps a connection while it works, like
 * Kubernetes' own clients: a dead one is only noticed when a request gets no answer.
 */
export async function createApiClient(kubeconfig: string, { reuse = false }: { readonly reuse?: boolean } = {}): Promise<Send> {
  const { server, ...credentials } = readKubeconfig(await readFile(kubeconfig, 'utf8'));
  // created once: parsing keys and certificates for every connection would need more time than the cluster does
  const secureContext = createSecureContext(credentials);
  const { hostname, port } = new URL(server);
  const createConnection = () => connect({ host: hostname, port: Number(port), secureContext });
  const agent = new Agent({ keepAlive: reuse });
  agent.createConnection = createConnection;
  return ({ method, path, body, contentType = 'application/json' }) =>
    new Promise((resolve) => {
      const sent = now();
      const end = (ok: boolean, why: string) => {
        clearTimeout(timer);
        resolve({ sent, done: now(), ok, why });
      };
      const headers = body === undefined ? {} : { 'content-type': contentType };
      const outgoing = request({ host: hostname, port, path, method, headers, agent }, (response) => {
        response.resume();
        response.once('end', () => end((response.statusCode ?? 500) < 300, `status ${response.statusCode ?? 0}`));
        response.once('error', (error) => end(false, error.message));
      });
      const timer = setTimeout(() => {
        end(false, 'no answer in time');
        outgoing.destroy();
      }, timeoutMs);
      outgoing.once('error', (error) => end(false, error.message));
      outgoing.end(body);
    });
}
