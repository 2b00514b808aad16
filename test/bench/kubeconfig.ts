import { load } from 'js-yaml';
import { z } from 'zod';

const pem = z.string().transform((data) => Buffer.from(data, 'base64'));
const kubeconfig = z.object({
  clusters: z.tuple([z.object({ cluster: z.object({ server: z.url(), 'certificate-authority-data': pem }) })]),
  users: z.tuple([z.object({ user: z.object({ 'client-certificate-data': pem, 'client-key-data': pem }) })]),
});

/** The address of an API server and the TLS options for Node. */
export interface ApiCredentials {
  readonly server: string;
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
}

/** Parses a kubeconfig with one cluster and one user. @throws if it is invalid or incomplete */
export function readKubeconfig(text: string): ApiCredentials {
  const { clusters, users } = kubeconfig.parse(load(text));
  const { server, 'certificate-authority-data': ca } = clusters[0].cluster;
  const { 'client-certificate-data': cert, 'client-key-data': key } = users[0].user;
  return { server, ca, cert, key };
}
