import { afterEach, expect, it } from 'vitest';
import { decrypting, encrypting } from '../../../shared/components/hardening/strict/encryption.ts';
import { layout } from '../../../shared/model/layout.ts';
import { encryptionKey } from '../../../shared/model/pki-names.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Practice, practise } from './practise.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

/** What the API servers do with Secrets, each way once. */
function ways(): string[] {
  const manifests = [1, 2, 3].flatMap(
    (n) => practice.harm(`master-${n}`).readFile(`${layout.staticPods}/kube-apiserver.yaml`) ?? [],
  );
  const wayOf = (text: string) =>
    text.includes(encrypting.path) ? 'encrypts' : text.includes(decrypting.path) ? 'reads' : 'no key';
  return [...new Set(manifests.map(wayOf))];
}

/** Follows runs, and notes each step after which an API server might have met a Secret that it cannot read. */
function watching() {
  const seen = { secrets: 'plain', unsafe: new Array<string>() };
  const observer = (event: RunEvent) => {
    if (event.type !== 'step-finished') return;
    const now = ways();
    const written = new Set(now.map((way) => (way === 'encrypts' ? 'encrypted' : 'plain')));
    const isRewritten = event.step.startsWith('rewrite-secrets/') && event.outcome === 'changed';
    const [form = '', other] = new Set([...written, ...(isRewritten ? [] : [seen.secrets])]);
    seen.secrets = other === undefined ? form : 'mixed';
    if (seen.secrets !== 'plain' && now.includes('no key')) seen.unsafe.push(event.step);
  };
  return { seen, observer };
}

const at = (hardening: ClusterSpec['hardening']): ClusterSpec => ({ ...practice.spec, hardening });

it('every API server can read every Secret while hardening changes, wherever a run is cut off and turned back', async () => {
  ({ practice } = await savedCluster(3, 0));
  const { seen, observer } = watching();
  for (const [from, to, form] of [
    ['standard', 'strict', 'plain'],
    ['strict', 'standard', 'encrypted'],
  ] as const) {
    for (const cut of ['change-control-plane/master-1', 'switch-encryption/master-2', 'rewrite-secrets/master-1']) {
      const abort = new AbortController();
      const cutting = (event: RunEvent) => {
        observer(event);
        if (event.type === 'step-finished' && event.step === cut) abort.abort();
      };
      expect((await practice.deploy({ spec: at(to), signal: abort.signal, observer: cutting })).result.outcome).toBe('cancelled');
      expect((await practice.deploy({ spec: at(from), observer })).result).toMatchObject({ outcome: 'success', problems: [] });
      expect(seen, `${to}, ${cut}`).toEqual({ secrets: form, unsafe: [] });
    }
    expect((await practice.deploy({ spec: at(to), observer })).result).toMatchObject({ outcome: 'success', problems: [] });
    expect(await practice.deploy({ spec: at(to) })).toMatchObject({ changes: 0 });
  }
  expect([seen, ways()]).toEqual([{ secrets: 'plain', unsafe: [] }, ['no key']]);
}, 300_000);

it('masters that join in the same run encrypt nothing before the others can read it', async () => {
  practice = await practise(3, 0, 1000, 'memory');
  await practice.deploy({ spec: { ...practice.spec, nodes: practice.spec.nodes.slice(0, 1) } });
  const { seen, observer } = watching();
  expect((await practice.deploy({ spec: at('strict'), observer })).result).toMatchObject({ outcome: 'success', problems: [] });
  expect([seen, ways()]).toEqual([{ secrets: 'encrypted', unsafe: [] }, ['encrypts']]);
});

it('the key that the masters have is kept, whatever the vault has', async () => {
  practice = await practise(1, 0, 1000, 'memory');
  await practice.deploy({ spec: at('strict') });
  const key = await practice.workspace.vault.get(encryptionKey);
  await practice.workspace.vault.set(encryptionKey, Buffer.alloc(32).toString('base64'));
  await practice.deploy({ spec: at('standard') });
  expect(practice.harm('master-1').readFile(decrypting.path)).toContain(key);
});
