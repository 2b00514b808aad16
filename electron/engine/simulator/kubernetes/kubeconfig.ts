import { z } from 'zod';
import { kubeletClientCertPath } from '../../../../shared/cluster/certificates/leaves.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { Machine } from '../machine/machine.ts';
import { type Certificates, findVerifyError, parseCertificates, readAtStart, readCertificates } from '../machine/tls.ts';
import { parseYaml } from '../program/yaml.ts';

const embedded = z
  .string()
  .transform((text) => parseCertificates(Buffer.from(text, 'base64').toString()))
  .optional();
const path = z.string().optional();
const kubeconfig = z.object({
  clusters: z.array(
    z.object({
      cluster: z.object({ server: z.string(), 'certificate-authority-data': embedded, 'certificate-authority': path }),
    }),
  ),
  users: z.array(z.object({ user: z.object({ 'client-certificate-data': embedded, 'client-certificate': path }) })).catch([]),
});

/** Contents are never modified, so each is parsed once. */
const parsed = new WeakMap<Buffer, z.infer<typeof kubeconfig> | undefined>();

/** A client of the API: the first cluster and the first user of its kubeconfig. */
export interface ApiClient {
  readonly server: string;
  readonly trusted: Certificates;
  readonly certificate: Certificates;
}

/** @param machine has the files that the kubeconfig names */
export function parseKubeconfig(machine: Machine, content: Buffer | undefined): ApiClient {
  if (content && !parsed.has(content)) parsed.set(content, kubeconfig.safeParse(parseYaml(content.toString())).data);
  const { clusters = [], users = [] } = (content && parsed.get(content)) ?? {};
  const [cluster, user] = [clusters[0]?.cluster, users[0]?.user];
  return {
    server: cluster?.server ?? '',
    trusted: cluster?.['certificate-authority-data'] ?? readCertificates(machine, cluster?.['certificate-authority']),
    certificate: user?.['client-certificate-data'] ?? readCertificates(machine, user?.['client-certificate']),
  };
}

/** A kubelet reads its kubeconfig only when it starts. One without a unit file cannot be restarted, and reads it each time. */
export function readKubeletClient(machine: Machine): ApiClient {
  const { since = 0 } = machine.unit(layout.kubeletUnit) ?? {};
  const hasUnit = machine.files.at(`/etc/systemd/system/${layout.kubeletUnit}`) !== undefined;
  const content = hasUnit ? readAtStart(machine, 'kubelet', since, layout.kubeletConf) : machine.files.read(layout.kubeletConf);
  const client = parseKubeconfig(machine, content);
  // the certificate that it rotates takes precedence over the one that `kubeadm init` has embedded
  const rotated = readCertificates(machine, kubeletClientCertPath(layout));
  return rotated.length > 0 ? { ...client, certificate: rotated } : client;
}

export const unauthorized = 'error: You must be logged in to the server (Unauthorized)';

export const parseServer = (url: string): { readonly address: string; readonly port: string } | undefined => {
  const [, address, port] = /^https:\/\/([^:/]+):(\d+)/.exec(url) ?? [];
  return address === undefined || port === undefined ? undefined : { address, port };
};

/**
 * Why a client and a master's API server do not accept each other, in kubectl's words. The server reloads its certificate and its
 * client CAs when they change, and verifies the client at every request.
 * @param connectedAt the client's time at the handshake, in ms since the epoch
 */
export function findTlsError(master: Machine, client: ApiClient, connectedAt: number): string | undefined {
  const served = readCertificates(master, `${layout.kubernetesPki}/apiserver.crt`);
  const error = findVerifyError(served, client.trusted, connectedAt, parseServer(client.server)?.address);
  if (error !== undefined) return `Unable to connect to the server: tls: failed to verify certificate: ${error}`;
  const clientCas = readCertificates(master, `${layout.kubernetesPki}/ca.crt`);
  return findVerifyError(client.certificate, clientCas, master.date()) && unauthorized;
}
