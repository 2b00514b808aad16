import { expect, it } from 'vitest';
import type { ClusterRecord } from '../../shared/cluster/record.ts';
import type { Question } from '../../shared/contract/hosts.ts';
import { type Draft, emptyDraft } from '../../shared/spec/draft/draft.ts';
import { exampleSpec } from '../../shared/spec/example.ts';
import { parseSpec } from '../../shared/spec/parse.ts';
import { createClusterStore } from './cluster.ts';

const trustQuestion = (host: string, fingerprint: string): Question => ({
  id: `${host} ${fingerprint}`,
  host,
  ask: { kind: 'trust', address: '10.0.0.11', fingerprint },
});

async function* emptyStream(): AsyncGenerator<never> {}

const summary = {
  dir: '/srv/barque/demo',
  uid: '0b5a9e9e-3f0c-4f0c-9a39-0d8d2d8b7a11',
  name: 'demo',
  created: '2026-11-22T08:00:00.000Z',
  practice: false,
  stage: 'draft' as const,
  stands: false,
};

/** An engine that stores a draft and records questions about host keys. It can open no bundle, and no host answers. */
function createMockEngine(calls: string[] = []) {
  const stored = { draft: emptyDraft('demo') };
  return {
    stored,
    'clusters.open': () => Promise.resolve(summary),
    'clusters.record': () => Promise.resolve({}),
    'clusters.pending': () => Promise.resolve({ changes: [], isInvalid: false, permanent: [] }),
    'clusters.draft': () => Promise.resolve(stored.draft),
    'clusters.saveDraft': ({ draft }: { draft: Draft }) => {
      stored.draft = draft;
      return Promise.resolve({});
    },
    'secrets.names': () => Promise.resolve(['ssh.password']),
    'bundles.open': () => Promise.reject(new Error('no package')),
    'bundles.signatureProblems': () => Promise.resolve([]),
    'bundles.verify': emptyStream,
    'hosts.survey': emptyStream,
    'hosts.forgetKey': ({ address, port }: { address: string; port: number }) => {
      calls.push(`forget ${address}:${port}`);
      return Promise.resolve({});
    },
    'questions.answer': ({ id, answers }: { id: string; answers: string[] | null }) => {
      calls.push(`${id}: ${String(answers)}`);
      return Promise.resolve({});
    },
  };
}
const createStoreFor = (engine: ReturnType<typeof createMockEngine>) =>
  createClusterStore(engine, summary, engine.stored.draft, new AbortController().signal);
const withEndpoint = (address: string) => (draft: Draft) => ({ ...draft, endpoint: { ...draft.endpoint, address } });

it('does not prompt again for a host key that was compared and accepted, but does for any other key', async () => {
  const calls: string[] = [];
  const store = createStoreFor(createMockEngine(calls));
  await store.getState().acceptKey({ host: 'm1', address: '10.0.0.11', port: 22, found: 'SHA256:new' });
  for (const question of [
    trustQuestion('m1', 'SHA256:new'),
    trustQuestion('m1', 'SHA256:other'),
    trustQuestion('m2', 'SHA256:new'),
  ])
    store.getState().showQuestion(question);
  await expect.poll(() => calls).toEqual(['forget 10.0.0.11:22', 'm1 SHA256:new: yes']);
  expect(store.getState().questions.map(({ id }) => id)).toEqual(['m1 SHA256:other', 'm2 SHA256:new']);
});

it('prompts once for an accepted host key, and again for a declined key', async () => {
  const store = createStoreFor(createMockEngine());
  const questions = [trustQuestion('m1', 'SHA256:a'), trustQuestion('m2', 'SHA256:b')] as const;
  await store.getState().answer(questions[0], []);
  await store.getState().answer(questions[1], null);
  for (const question of questions) store.getState().showQuestion(question);
  expect(store.getState().questions.map(({ host }) => host)).toEqual(['m2']);
});

it('picks up changes from another window, and the next edit preserves them', async () => {
  const engine = createMockEngine();
  const [first, second] = [createStoreFor(engine), createStoreFor(engine)];
  first.getState().edit(withEndpoint('10.0.0.5'));
  await first.getState().flush();
  await second.getState().reload();
  second.getState().edit((draft) => ({ ...draft, network: { ...draft.network, dnsDomain: 'site.local' } }));
  await second.getState().flush();
  expect(engine.stored.draft).toMatchObject({ endpoint: { address: '10.0.0.5' }, network: { dnsDomain: 'site.local' } });
});

it('keeps its own unsaved changes, and the facts of hosts that were not edited', async () => {
  const engine = createMockEngine();
  const store = createStoreFor(engine);
  engine.stored.draft = withEndpoint('10.0.0.6')(engine.stored.draft);
  store.getState().edit(withEndpoint('10.0.0.5'));
  await store.getState().reload();
  expect(store.getState().draft.endpoint.address).toBe('10.0.0.5');
  await store.getState().flush();
  store.setState({ hosts: new Map([['m1', { state: 'connecting' }]]) });
  engine.stored.draft = withEndpoint('10.0.0.7')(engine.stored.draft);
  await store.getState().reload();
  expect(store.getState()).toMatchObject({ draft: { endpoint: { address: '10.0.0.7' } } });
  expect(store.getState().hosts.size).toBe(1);
});

function recordWith(...names: readonly string[]): ClusterRecord {
  const parsed = parseSpec(exampleSpec('three-in-one'));
  if ('problems' in parsed) throw new Error('the example is valid');
  const storage = { etcd: '/e', containerd: '/c', kubelet: '/k', logs: '/l' };
  const nodes = names.map((name) => ({
    name,
    hostname: name,
    nodeAddress: '10.0.0.11',
    master: true,
    etcd: true,
    storage,
    joined: true,
  }));
  return { schema: 'barque-cluster-record/v1', stage: 'deployed', founder: 'm1', nodes, spec: parsed.spec };
}

it('forgets the facts of hosts when a node has joined, and not otherwise', async () => {
  let record = recordWith('m1');
  const engine = {
    ...createMockEngine(),
    'clusters.open': () => Promise.resolve({ ...summary, stands: true }),
    'clusters.record': () => Promise.resolve({ record }),
  };
  const store = createClusterStore(engine, summary, engine.stored.draft, new AbortController().signal);
  await store.getState().refresh();
  store.setState({ hosts: new Map([['m1', { state: 'connecting' }]]) });
  await store.getState().refresh();
  expect(store.getState().hosts.size).toBe(1);
  record = recordWith('m1', 'm2');
  await store.getState().refresh();
  expect(store.getState().hosts.size).toBe(0);
});
