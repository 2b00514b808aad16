import { parse } from 'smol-toml';
import { describe, expect, test } from 'vitest';
import { buildTestBundle } from '../../../../test/fixtures/site.ts';
import { type Content, containsSecret, formatContent } from '../../../model/content.ts';
import type { JsonObject } from '../../../model/merge.ts';
import { sampleCluster } from '../../../templates/sample.fixture.ts';
import { resolveRegistry } from '../../chosen.ts';
import { registryHosts } from './registry-hosts.ts';

const harbor = { kind: 'external', address: 'harbor.corp', project: 'k8s/mirror' };
const cluster = { kind: 'cluster' };
const masters = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];
/** The `hosts.toml` of a registry name on the first master, if the spec has this registry. */
function hostsToml(registry: JsonObject, name: string): Content {
  const sampled = sampleCluster({ registry });
  const context = {
    ...sampled.spec,
    ...sampled,
    workers: [sampled.worker],
    peers: sampled.masters,
    peersOnly: false,
    bundle: buildTestBundle(sampled.spec),
    podSubnet: '',
    trustAnchor: '',
  };
  return registryHosts(resolveRegistry(sampled.spec.registry).mirror?.(context, sampled.first) ?? expect.unreachable(), name);
}
const toml = (content: Content) => parse(formatContent(content));

describe('containerd', () => {
  test("tries the masters in order, and the registry in the image's name last", () => {
    expect(toml(hostsToml(cluster, 'registry.k8s.io'))).toEqual({
      server: 'https://registry.k8s.io',
      host: Object.fromEntries(
        masters.map((address) => [
          `https://${address}:5000/v2/registry.k8s.io`,
          { capabilities: ['pull', 'resolve'], ca: '/etc/barque/registry/ca.crt', dial_timeout: '2s', override_path: true },
        ]),
      ),
    });
  });

  test("finds the cluster's registry by the endpoint's name, and tries no other registry", () => {
    const hosts = toml(hostsToml(cluster, '10.0.0.5:5000'));
    expect(Object.keys(hosts)).toEqual(['host']);
    expect(hosts).toMatchObject({ host: { 'https://10.0.0.11:5000': {}, 'https://10.0.0.12:5000': {} } });
  });

  test('uses an external registry with its project, its CA, and its credentials as a secret', () => {
    const ca = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    const content = hostsToml({ ...harbor, ca, login: { user: 'robot$barque', secret: 'harbor' } }, 'docker.io');
    expect(containsSecret(content)).toBe(true);
    expect(toml(content)).toEqual({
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

  test('uses an external registry without TLS, on another port', () => {
    const hosts = toml(hostsToml({ ...harbor, plainHttp: true, port: 8080 }, 'harbor.corp:8080'));
    expect(hosts).toEqual({ host: { 'http://harbor.corp:8080': { capabilities: ['pull', 'resolve'] } } });
  });
});
