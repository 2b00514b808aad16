import { describe, expect, test } from 'vitest';
import { formatContent } from '../../model/content.ts';
import { parseSpec } from '../../spec/parse.ts';
import { classicDocuments } from './documents.ts';
import { masterConfiguration } from './kubeadm.ts';
import { buildClassicSite } from './site.ts';
import { classicSpecText, parseClassicSite } from './site.fixture.ts';

const site = parseClassicSite(classicSpecText);
const written = new Map(classicDocuments(site).map(({ path, content }) => [path, formatContent(content)]));

/** master01's configuration in the original 2018 procedure. */
const original = `apiVersion: kubeadm.k8s.io/v1alpha1
kind: MasterConfiguration
api:
  advertiseAddress: 192.168.2.11
apiServerCertSANs:
- 192.168.2.5
- 127.0.0.1
- 192.168.2.11
- 192.168.2.12
- 192.168.2.13
- master01
- master02
- master03
etcd:
  endpoints:
  - https://192.168.2.11:2379
  - https://192.168.2.12:2379
  - https://192.168.2.13:2379
  caFile: /etc/kubernetes/pki/etcd/ca.pem
  certFile: /etc/kubernetes/pki/etcd/client.pem
  keyFile: /etc/kubernetes/pki/etcd/client-key.pem
apiServerExtraArgs:
  endpoint-reconciler-type: lease
networking:
  podSubnet: 10.244.0.0/16
kubeProxy:
  config:
    mode: iptables
kubernetesVersion: v1.10.3
`;

describe('the kubeadm configuration for a manual installation', () => {
  test('matches the reference configuration, and only advertiseAddress differs between masters', () => {
    const [first, second] = site.masters.map((master) => masterConfiguration(site, master));
    expect(first).toBe(original);
    expect(second).toBe(original.replace('Address: 192.168.2.11', 'Address: 192.168.2.12'));
  });

  test('includes the subnets and the API port if they differ from the defaults', () => {
    const other = parseClassicSite(
      classicSpecText.replace('10.96.0.0/12', '10.112.0.0/16').replace('  address: 192.168.2.5', '$&\n  port: 8443'),
    );
    const configuration = masterConfiguration(other, other.firstMaster);
    expect(configuration).toContain('  bindPort: 8443\n');
    expect(configuration).toContain('  serviceSubnet: 10.112.0.0/16\n');
  });
});

test.each(['procedure.en.md', 'procedure.zh-CN.md', 'procedure.sh'])('%s has all 17 steps in order', async (name) => {
  const text = written.get(name) ?? '';
  const stepNumbers = [...text.matchAll(/^(?:## |point_)(\d+)/gm)].map(([, number]) => Number(number));
  expect(stepNumbers).toEqual(Array.from({ length: 17 }, (_, index) => index + 1));
  await expect(text).toMatchFileSnapshot(`golden/${name}.golden`);
});

test.each(['master01', 'worker02'])('renders the files of %s', async (name) => {
  const files = [...written].filter(([path]) => path.startsWith(`hosts/${name}/`));
  await expect(files.map(([path, text]) => `==> ${path}\n${text}`).join('\n')).toMatchFileSnapshot(`golden/${name}.golden`);
});

test('rejects a dual-stack spec instead of writing only its IPv4 half', () => {
  const withDualStack = (dualStack: boolean) => () =>
    buildClassicSite({ ...site.spec, network: { ...site.spec.network, dualStack } });
  expect(withDualStack(true)).toThrow('spec.choice');
  expect(withDualStack(false)).not.toThrow();
});

test('rejects a spec without a VIP', () => {
  expect(() => parseClassicSite(classicSpecText.replace('kind: keepalived', 'kind: external'))).toThrow('spec.choice');
});

test.each([
  ['name: master01', `name: "m';reboot;'"`],
  ['address: 192.168.2.11', 'address: "$(reboot)"'],
])('the spec parser rejects a shell command in place of %s', (good, bad) => {
  expect(parseSpec(classicSpecText.replace(good, bad))).toHaveProperty('problems');
});
