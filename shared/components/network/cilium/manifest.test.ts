import { expect, test } from 'vitest';
import { parseKubernetesObjects } from '../../../model/text/kubernetes-yaml.ts';
import { ciliumManifest } from './manifest.ts';

const images = { agent: 'quay.io/cilium/cilium:v1.20.6', operator: 'quay.io/cilium/operator-generic:v1.20.6' };
const render = (address = '10.0.0.5', port = 8472) => ciliumManifest({ endpoint: { address, port: 6443 } }, port, 1500, images);
const workloads = (text: string) =>
  parseKubernetesObjects(text).filter(({ kind }) => kind === 'DaemonSet' || kind === 'Deployment');

test('Cilium’s manifest matches its golden file', async () => {
  await expect(render()).toMatchFileSnapshot('golden/cilium.yaml.golden');
});

test('a new VXLAN port restarts the agents', () => {
  expect(workloads(render('10.0.0.5', 4790))[0]).not.toEqual(workloads(render())[0]);
});

test('the API’s address is only in the ConfigMap that a move updates', () => {
  const withAddress = parseKubernetesObjects(render()).filter((object) => JSON.stringify(object).includes('10.0.0.5'));
  expect(withAddress).toMatchObject([{ kind: 'ConfigMap', metadata: { name: 'kubernetes-services-endpoint' } }]);
});
