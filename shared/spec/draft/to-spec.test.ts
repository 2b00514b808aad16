import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ClusterSpec } from '../cluster-spec.ts';
import { explain } from '../../problems/problem.ts';
import { exampleSpec, presets } from '../example.ts';
import { parseSpec } from '../parse.ts';
import { draft, emptyDraft, emptyNode, noRegistry, type Draft, type NodeDraft, type RegistryDraft } from './draft.ts';
import { specToDraft } from './from-spec.ts';
import { anyDraft, anySpec } from './draft.fixture.ts';
import { draftQuorum, draftToSpec } from './to-spec.ts';

const row = (key: string, fields: Partial<NodeDraft> = {}): NodeDraft => ({ ...emptyNode(key), ...fields });
const minimalDraft: Draft = {
  ...emptyDraft('prod'),
  kubernetes: '1.34.4',
  endpoint: { ...emptyDraft('').endpoint, address: '10.0.0.5' },
  nodes: [
    row('a', { name: 'm1', address: '10.0.0.11', roles: 'master' }),
    row('b', { name: 'w1', address: '10.0.0.21', labels: 'disk=ssd， zone=a', taints: 'gpu:NoSchedule' }),
  ],
};
const specFrom = (input: Draft): ClusterSpec => {
  const result = draftToSpec(input);
  return 'spec' in result ? result.spec : expect.unreachable(JSON.stringify(result.problems));
};
const problemsWithFields = (input: Draft) => {
  const result = draftToSpec(input);
  return 'spec' in result
    ? []
    : result.problems.map(({ problem, locations }) => [problem.code, ...locations.map((p) => `${p.node ?? ''}/${p.field}`)]);
};
const pem = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----';
const harbor: RegistryDraft = { ...noRegistry, kind: 'external', address: 'harbor.corp', project: 'k8s', user: 'robot$k8s' };
const withRegistry = (change: Partial<RegistryDraft>): Draft => ({ ...minimalDraft, registry: { ...harbor, ...change } });
const withRow = (fields: Partial<NodeDraft>): Draft => ({ ...minimalDraft, nodes: [...minimalDraft.nodes, row('c', fields)] });

describe('converting a draft to a spec', () => {
  test('writes only settings that differ from the defaults, one line for each node', () => {
    const result = draftToSpec(minimalDraft);
    expect('spec' in result && result.text).toBe(`apiVersion: barque/v1
kind: Cluster
name: prod
kubernetes:
  version: 1.34.4
endpoint:
  kind: keepalived
  address: 10.0.0.5
access:
  user: root
  auth: {kind: password, secret: ssh.password}
nodes:
  - {name: m1, address: 10.0.0.11, roles: [master]}
  - {name: w1, address: 10.0.0.21, roles: [worker], labels: {disk: ssd, zone: a}, taints: [{key: gpu, effect: NoSchedule}]}
`);
  });

  test('understands digits and punctuation from Chinese input methods', () => {
    expect(specFrom(withRow({ name: 'ｗ２', address: '１０。０．０.22', port: '２２２２' })).nodes[2]).toMatchObject({
      name: 'w2',
      address: '10.0.0.22',
      port: 2222,
    });
  });

  test('merges the extra YAML last, over the spec and over a row', () => {
    const spec = specFrom({
      ...withRow({ name: 'w2', address: '10.0.0.22', more: 'storage: { etcd: /fast }' }),
      more: 'name: other\narch:\u00a0arm64\nmerge: { containerd: { debug: null } }',
    });
    expect(spec).toMatchObject({ name: 'other', arch: 'arm64', merge: { containerd: { debug: null } } });
    expect(spec.nodes[2]?.storage).toEqual({ etcd: '/fast' });
  });

  test('connects to a node with its own login through the shared bastion', () => {
    const { access } = minimalDraft;
    const bastion = { address: '10.0.0.1', port: '', user: 'ops', auth: 'agent' } as const;
    const input = { ...withRow({ name: 'w2', address: '10.0.0.22', access: { ...access, user: 'ubuntu' } }), bastion };
    expect(specFrom(input).nodes[2]?.access).toMatchObject({
      user: 'ubuntu',
      auth: { secret: 'node.c.password' },
      bastion: { address: '10.0.0.1', user: 'ops' },
    });
  });

  test('writes only the selected kind of registry; input for the other kinds stays in the draft', () => {
    expect(specFrom(minimalDraft).registry).toBeUndefined();
    expect(specFrom(withRegistry({ kind: 'none' })).registry).toBeUndefined();
    expect(specFrom(withRegistry({ kind: 'cluster', clusterPort: '5443' })).registry).toEqual({ kind: 'cluster', port: 5443 });
    expect(specFrom(withRegistry({ port: '8443', trust: 'ca', ca: `\n${pem}\n\n` })).registry).toEqual({
      kind: 'external',
      address: 'harbor.corp',
      port: 8443,
      project: 'k8s',
      ca: `${pem}\n`,
      plainHttp: false,
      login: { user: 'robot$k8s', secret: 'registry.password' },
    });
    expect(specFrom(withRegistry({ trust: 'none', ca: pem, user: '' })).registry).toEqual({
      kind: 'external',
      address: 'harbor.corp',
      port: 80,
      project: 'k8s',
      plainHttp: true,
    });
  });

  test.each<[string, Draft, string[][]]>([
    ['a registry without an address', withRegistry({ address: '' }), [['spec.missing', '/registry.address']]],
    ['a registry’s address with a scheme', withRegistry({ address: 'https://x' }), [['spec.value', '/registry.address']]],
    ['an invalid registry port', withRegistry({ port: 'x' }), [['spec.value', '/registry.port']]],
    ['a project in capitals', withRegistry({ project: 'K8s' }), [['spec.value', '/registry.project']]],
    ['a CA that is not a certificate', withRegistry({ trust: 'ca', ca: 'x' }), [['spec.value', '/registry.ca']]],
    ['a missing CA', withRegistry({ trust: 'ca' }), [['spec.value', '/registry.ca']]],
    ['a registry user with a space', withRegistry({ user: 'a b' }), [['spec.value', '/registry.user']]],
    [
      'a duplicate node while the registry is incomplete',
      { ...withRegistry({ address: '' }), nodes: [...minimalDraft.nodes, row('c', { name: 'w1', address: '10.0.0.22' })] },
      [
        ['spec.missing', '/registry.address'],
        ['spec.duplicate', 'b/name', 'c/name'],
      ],
    ],
    ['an invalid port', withRow({ name: 'w2', address: '10.0.0.22', port: 'ssh' }), [['spec.value', 'c/port']]],
    ['a label without a value', withRow({ name: 'w2', address: '10.0.0.22', labels: 'a=b, disk' }), [['spec.value', 'c/labels']]],
    ['a taint without an effect', withRow({ name: 'w2', address: '10.0.0.22', taints: 'a=b' }), [['spec.value', 'c/taints']]],
    ['an address that is missing', withRow({ name: 'w2' }), [['spec.missing', 'c/address']]],
    [
      'a duplicate in an incomplete row',
      withRow({ address: '10.0.0.11' }),
      [
        ['spec.missing', 'c/name'],
        ['spec.duplicate', 'a/address', 'c/address'],
      ],
    ],
    [
      'a node in the pod network, with the endpoint missing',
      { ...withRow({ name: 'w2', address: '10.244.0.9' }), endpoint: emptyDraft('').endpoint },
      [
        ['spec.missing', '/endpoint.address'],
        ['spec.address-in-network', 'c/address', '/network.podSubnet'],
      ],
    ],
    [
      'networks that overlap',
      { ...minimalDraft, network: { ...minimalDraft.network, podSubnet: '10.96.0.0/16' } },
      [['spec.networks-overlap', '/network.podSubnet', '/network.serviceSubnet']],
    ],
    [
      'an endpoint that is a node',
      { ...minimalDraft, endpoint: { ...minimalDraft.endpoint, address: '10.0.0.11' } },
      [['spec.endpoint-is-node', '/endpoint.address', 'a/address']],
    ],
    [
      'an invalid time server',
      { ...minimalDraft, time: { source: 'servers', servers: '10.0.0.1 a_b' } },
      [['spec.value', '/time.servers']],
    ],
    ['no time server', { ...minimalDraft, time: { source: 'servers', servers: '' } }, [['spec.missing', '/time.servers']]],
    [
      'a user with a space',
      { ...minimalDraft, access: { ...minimalDraft.access, user: 'a b' } },
      [['spec.value', '/access.user']],
    ],
    ['an invalid SAN', { ...minimalDraft, extraSans: 'a.b, c_d' }, [['spec.value', '/extraSans']]],
    ['extra YAML with a syntax error', { ...minimalDraft, more: 'a: [' }, [['spec.syntax', '/more']]],
    ['extra YAML that is not a map', { ...minimalDraft, more: '- a' }, [['spec.value', '/more']]],
    ['extra YAML with an unknown key', { ...minimalDraft, more: 'netwrok: {}' }, [['spec.unknown-key', '/more']]],
    ['an invalid value that extra YAML sets', { ...minimalDraft, more: 'network: { podSubnet: x }' }, [['spec.value', '/more']]],
    [
      'an invalid value in the extra YAML of a row',
      withRow({ name: 'w2', address: '10.0.0.22', more: 'port: no' }),
      [['spec.value', 'c/more']],
    ],
    ['no nodes', { ...minimalDraft, nodes: [] }, [['spec.value', '/nodes']]],
    ['no master', { ...minimalDraft, nodes: minimalDraft.nodes.slice(1) }, [['spec.no-master', '/nodes']]],
  ])('reports %s at its field', (_, input, problems) => {
    expect(problemsWithFields(input)).toEqual(problems);
  });

  test('turns any input into a spec whose text parses to the same spec, or into problems with fields and explanations', async () => {
    await fc.assert(
      fc.property(anyDraft, (input) => {
        expect(draft.safeParse(input).success).toBe(true);
        const result = draftToSpec(input);
        if ('spec' in result) expect(parseSpec(result.text)).toEqual({ spec: result.spec });
        else
          for (const { problem, locations } of result.problems) {
            expect(locations.length).toBeGreaterThan(0);
            for (const language of ['en', 'zh'] as const) expect(explain(problem, language).what).not.toBe('');
          }
      }),
      { numRuns: 300 },
    );
  });
});

describe('converting a spec to a draft', () => {
  test.each(presets)('round-trips the example %s without extra YAML', (preset) => {
    const parsed = parseSpec(exampleSpec(preset));
    const spec = 'spec' in parsed ? parsed.spec : expect.unreachable();
    const result = specToDraft(spec);
    expect(result.more).toBe('');
    expect(specFrom(result)).toEqual(spec);
  });

  test("preserves etcd's quota, which has no form field", () => {
    const parsed = parseSpec(exampleSpec(presets[0]));
    const example = 'spec' in parsed ? parsed.spec : expect.unreachable();
    const spec = { ...example, etcd: { ...example.etcd, quota: '4Gi' } };
    expect(specFrom(specToDraft(spec))).toEqual(spec);
  });

  test('round-trips a spec that was generated from a draft', async () => {
    await fc.assert(
      fc.property(anyDraft, (typed) => {
        const result = draftToSpec(typed);
        if ('problems' in result) return;
        const roundTripped = draftToSpec(specToDraft(result.spec));
        expect('spec' in roundTripped ? roundTripped.spec : roundTripped.problems).toEqual(result.spec);
        // the result is what a person would type: converting it again changes nothing
        if ('spec' in roundTripped) expect(specToDraft(roundTripped.spec)).toEqual(specToDraft(result.spec));
      }),
      { numRuns: 300 },
    );
  });

  test('round-trips every spec through a valid draft', async () => {
    await fc.assert(
      fc.property(anySpec, (spec) => {
        const result = specToDraft(spec);
        expect(draft.parse(result)).toEqual(result);
        expect(specFrom(result)).toEqual(spec);
      }),
      { numRuns: 300 },
    );
  });
});

test.each([
  [0, 0, true],
  [1, 0, true],
  [2, 0, true],
  [3, 1, false],
  [4, 1, true],
  [5, 2, false],
])('%i masters survive the loss of %i', (masters, survives, warned) => {
  const nodes = Array.from({ length: masters }, (_, i) => row(`k${i}`, { roles: i % 2 ? 'master' : 'both' }));
  const quorum = draftQuorum({ ...minimalDraft, nodes: [...nodes, row('w')] });
  expect(quorum).toMatchObject({ masters, survives });
  expect(quorum.tone).toBe(warned ? 'warn' : 'ok');
});

test.each([
  [['master', 'master', 'etcd', 'etcd', 'etcd'], 3, 1, 'ok'],
  [['master+etcd', 'both+etcd', 'worker+etcd'], 3, 1, 'ok'],
  [['master', 'etcd', 'etcd', 'etcd'], 3, 0, 'warn'],
  [['master', 'master', 'master', 'etcd', 'etcd'], 2, 0, 'bad'],
] as const)('%j are %i members, and survive the loss of %i', (roles, members, survives, tone) => {
  const nodes = roles.map((one, i) => row(`k${i}`, { roles: one }));
  expect(draftQuorum({ nodes })).toMatchObject({ members, survives, tone });
});

describe('input normalisation', () => {
  const network = (change: Readonly<Record<string, string>>) =>
    specFrom({ ...minimalDraft, network: { ...minimalDraft.network, ...change } }).network;
  const root = (typed: string) => specFrom({ ...minimalDraft, storage: { ...minimalDraft.storage, root: typed } }).storage.root;
  const endpoint = (typed: string) =>
    specFrom({ ...minimalDraft, endpoint: { ...minimalDraft.endpoint, address: typed } }).endpoint.address;

  test.each(['１０．０．０．６', '10。0。0。6', '\u200b10.0.0.6\ufeff', ' 10.0.0.6　'])('accepts the address %j', (typed) => {
    expect(endpoint(typed)).toBe('10.0.0.6');
  });
  test.each(['１０．２４０．０．０／１６', '10.240.0.0 / 16', ' 10.240.0.0/16 '])('accepts the CIDR %j', (typed) => {
    expect(network({ podSubnet: typed }).podSubnet).toBe('10.240.0.0/16');
  });
  test.each(['30000–32000', '30000 - 32000', '30000—32000', '30000~32000', '30000～32000', '３００００－３２０００'])(
    'accepts the range %j',
    (typed) => {
      expect(network({ nodePorts: typed }).nodePorts).toBe('30000-32000');
    },
  );
  test.each(['／data', '/data/', '/data// '])('accepts the directory %j', (typed) => {
    expect(root(typed)).toBe('/data');
  });
  test('splits SANs at Chinese punctuation', () => {
    expect(specFrom({ ...minimalDraft, extraSans: 'ok.corp；10.0.0.9、x.y，z' }).apiServer.extraSans).toEqual([
      'ok.corp',
      '10.0.0.9',
      'x.y',
      'z',
    ]);
  });
});

test.each(['10.0.0.300', '10.0.0', '1.2.3.4.5', '10.0.0.05'])('%s is neither an address nor a name', (typed) => {
  const external = { ...minimalDraft, endpoint: { ...minimalDraft.endpoint, kind: 'external' as const, address: typed } };
  expect(problemsWithFields(external)).toEqual([['spec.value', '/endpoint.address']]);
  expect(problemsWithFields({ ...minimalDraft, time: { source: 'servers', servers: typed } })).toEqual([
    ['spec.value', '/time.servers'],
  ]);
  expect(problemsWithFields({ ...minimalDraft, extraSans: typed })).toEqual([['spec.value', '/extraSans']]);
  expect(problemsWithFields({ ...minimalDraft, network: { ...minimalDraft.network, dnsDomain: typed } })).toEqual([
    ['spec.value', '/network.dnsDomain'],
  ]);
});
