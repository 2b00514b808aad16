import { describe, expect, test } from 'vitest';
import { emptyDraft, emptyNode, noRegistry, type Draft } from '../../shared/spec/draft/draft.ts';
import { stepState, type WizardState } from './step-state.ts';

const stateWith = (change: Partial<Draft>, overrides: Partial<WizardState> = {}): WizardState => {
  const draft = emptyDraft('prod');
  return {
    summary: {
      dir: '/prod',
      name: 'prod',
      stage: 'draft',
      stands: false,
      practice: false,
      uid: 'prod',
      created: '2026-01-01T00:00:00.000Z',
    },
    draft: { ...draft, endpoint: { ...draft.endpoint, address: '10.0.0.5' }, ...change },
    storedSecrets: new Set(),
    bundle: { state: 'none' },
    hosts: new Map(),
    surveying: false,
    isDisconnected: false,
    isPlanRefused: false,
    visited: new Set(['network', 'checks']),
    record: undefined,
    ...overrides,
  };
};

test.each<[string, Partial<Draft>]>([
  ['unknown keys in the extra YAML', { more: 'kubeadm: {}' }],
  ['a certificate validity of 0 days', { certificates: { algorithm: '', authorities: '', leaves: '0' } }],
  ['an invalid pod CIDR', { network: { ...emptyDraft('').network, podSubnet: 'pods' } }],
  ['a registry without an address', { registry: { ...noRegistry, kind: 'external' } }],
])("the wizard's network step is flagged for %s", (_, change) => {
  expect(stepState('network', stateWith({}))).toBe('done');
  expect(stepState('network', stateWith(change))).toBe('attention');
});

test('the nodes step is flagged for an invalid field, although all hosts are connected', () => {
  const hosts: WizardState['hosts'] = new Map([['m1', { state: 'connected' }]]);
  const stateFor = (nodeAddressV6: string) => {
    const node = { ...emptyNode('a'), name: 'm1', address: '10.0.0.11', roles: 'master', nodeAddressV6 } as const;
    return stepState('nodes', stateWith({ networkDualStack: true, nodes: [node] }, { hosts }));
  };
  expect(stateFor('fd00::11')).toBe('done');
  expect(stateFor('fe80::1')).toBe('attention');
});

describe('a missing secret on the network screen', () => {
  const registry = {
    ...noRegistry,
    kind: 'external',
    address: 'harbor.corp',
    project: 'k8s',
    user: 'robot$k8s',
  } as const;
  const parent = { certificate: '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----', passphrase: false };

  test.each([
    ['the password of the registry', { registry }, 'registry.password'],
    ['the key of the company’s CA', { parent }, 'company-ca.key'],
  ] as const)('%s flags the wizard step until it is in the vault', (_, change, name) => {
    expect(stepState('network', stateWith(change))).toBe('attention');
    expect(stepState('network', stateWith(change, { storedSecrets: new Set([name]) }))).toBe('done');
    // the content of a locked vault is unknown
    expect(stepState('network', stateWith(change, { storedSecrets: undefined }))).toBe('done');
  });

  test('does not flag the wizard step if it is the company CA’s key and the cluster is already deployed', () => {
    const { summary } = stateWith({});
    expect(stepState('network', stateWith({ parent }, { summary: { ...summary, stands: true } }))).toBe('done');
  });
});

test('a paused run is distinguished from one in progress', () => {
  const run = { id: 'r', startedAt: 0, paused: true };
  expect(stepState('deploy', stateWith({}, { summary: { ...stateWith({}).summary, stage: 'running', run } }))).toBe('paused');
});

test('the state of a run is unknown after the engine disconnects', () => {
  const running = { summary: { ...stateWith({}).summary, stage: 'running' as const } };
  expect(stepState('deploy', stateWith({}, running))).toBe('busy');
  expect(stepState('deploy', stateWith({}, { ...running, isDisconnected: true }))).toBe('unknown');
});

test('the wizard steps of a cluster that another operator deployed are done, although it has no local run', () => {
  const { summary } = stateWith({});
  const nodes = [{ ...emptyNode('a'), name: 'm1', address: '10.0.0.11' }];
  const copy = stateWith({ nodes }, { summary: { ...summary, stage: 'finished', stands: true } });
  for (const step of ['nodes', 'network', 'checks', 'confirm', 'deploy'] as const)
    expect([step, stepState(step, copy)]).toEqual([step, 'done']);
  expect(stepState('package', copy)).toBe('todo');
});

test("a run that failed before reaching a host does not mark the wizard's Nodes and Checks steps as done", () => {
  const { summary } = stateWith({});
  const nodes = [{ ...emptyNode('a'), name: 'm1', address: '10.0.0.11' }];
  const failed = stateWith(
    { nodes },
    { summary: { ...summary, stage: 'failed', run: { id: 'r', startedAt: 0, outcome: 'failed' } } },
  );
  expect([stepState('nodes', failed), stepState('checks', failed)]).toEqual(['todo', 'todo']);
});

test('a wizard step with valid defaults is not marked done until it has been opened', () => {
  expect(stepState('network', stateWith({}, { visited: new Set() }))).toBe('todo');
  expect(stepState('network', stateWith({}, { visited: new Set(['network']) }))).toBe('done');
});
