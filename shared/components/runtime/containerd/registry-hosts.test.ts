import { parse } from 'smol-toml';
import { describe, expect, test } from 'vitest';
import { bundleOf } from '../../../../test/fixtures/site.ts';
import { type Content, holdsSecret, shown } from '../../../model/content.ts';
import type { JsonObject } from '../../../model/merge.ts';
import { sample } from '../../../templates/sample.fixture.ts';
import { registryOf } from '../../chosen.ts';
import { registryHosts } from './registry-hosts.ts';

const harbor = { kind: 'external', address: 'harbor.corp', project: 'k8s/mirror' };
const cluster = { kind: 'cluster' };
const masters = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];
/** The `hosts.toml` of a registry name on the first master, if the spec has this registry. */
function told(registry: JsonObject, name: string): Content {
  const s = sample({ registry });
  const place = {
    ...s.spec,
    ...s,
    workers: [s.worker],
    peers: s.masters,
    peersOnly: false,
    bundle: bundleOf(s.spec),
    podSubnet: '',
    trustAnchor: '',
  };
  return registryHosts(registryOf(s.spec.registry).mirror?.(place, s.first) ?? expect.unreachable(), name);
}
const toml = (content: Content) => parse(shown(content));

describe('containerd', () => {
  test("asks the masters one after the other, and the registry in the image's name last", () => {
    expect(toml(told(cluster, 'registry.k8s.io'))).toEqual({
      server: 'https://registry.k8s.io',
      host: Object.fromEntries(
        masters.map((address) => [
          `https://${address}:5000/v2/registry.k8s.io`,
          { capabilities: ['pull', 'resolve'], ca: '/etc/barque/registry/ca.crt', dial_timeout: '2s', override_path: true },
        ]),
      ),
    });
  });

  test("finds the cluster's registry by the endpoint's name, and asks no other", () => {
    const hosts = toml(told(cluster, '10.0.0.5:5000'));
    expect(Object.keys(hosts)).toEqual(['host']);
    expect(hosts).toMatchObject({ host: { 'https://10.0.0.11:5000': {}, 'https://10.0.0.12:5000': {} } });
  });

  test("uses the customer's registry with its project, its CA, and the login as a secret", () => {
    const ca = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    const own = told({ ...harbor, ca, login: { user: 'robot$barque', secret: 'harbor' } }, 'docker.io');
    expect(holdsSecret(own)).toBe(true);
    expect(toml(own)).toEqual({
      server: 'https://registry-1.docker.io',
      host: {
        'https://harbor.corp/v2/k8s/mirror': {
          capabilities: ['pull', 'resolve'],
          ca: '/etc/barque/registry/ca.crt',
          override_path: true,
          header: { Authorization: 'Basic <secret registry.authorization>' },
        },
      },
    });
  });

  test('or without TLS, at another port', () => {
    const hosts = toml(told({ ...harbor, plainHttp: true, port: 8080 }, 'harbor.corp:8080'));
    expect(hosts).toEqual({ host: { 'http://harbor.corp:8080': { capabilities: ['pull', 'resolve'] } } });
  });
});
