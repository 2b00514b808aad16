import { randomBytes } from 'node:crypto';
import { connectClient } from '../kubernetes/connect.ts';
import { parseKubeconfig } from '../kubernetes/kubeconfig.ts';
import type { Call } from '../program/program.ts';
import { KubeadmError } from './error.ts';

const namespace = 'kube-system';
const base64 = (text = ''): string => Buffer.from(text).toString('base64');

/** Simulates `kubeadm token create` and `kubeadm token delete ID`. No simulated host can join with a token. @throws {KubeadmError} */
export function token({ argv, machine, cluster, print }: Call, option: (name: string) => readonly string[]): void {
  const [, , verb, given = ''] = argv;
  const kubeconfig = parseKubeconfig(machine, machine.files.read(option('--kubeconfig')[0] ?? ''));
  const connection = connectClient(cluster, machine, kubeconfig);
  if ('error' in connection) throw new KubeadmError(connection.error);
  const { store } = connection.etcd;
  if (verb === 'create') {
    const [id, secret] = [3, 8].map((bytes) => randomBytes(bytes).toString('hex'));
    const expiration = new Date(machine.date() + Number.parseInt(option('--ttl')[0] ?? '', 10) * 60_000).toISOString();
    const data = { 'token-id': base64(id), expiration: base64(expiration), description: base64(option('--description')[0]) };
    const metadata = { namespace, name: `bootstrap-token-${id}` };
    const object = { apiVersion: 'v1', kind: 'Secret', type: 'bootstrap.kubernetes.io/token', metadata, data };
    store.put(object, machine.clock.now());
    print(`${id}.${secret}\n`);
  } else if (verb !== 'delete' || !store.remove('Secret', namespace, `bootstrap-token-${given}`))
    throw new KubeadmError(`failed to delete bootstrap token "${given}"`);
  cluster.notify();
}
