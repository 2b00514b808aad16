import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { registry as registrySpec } from '../../../../shared/spec/cluster-spec.ts';
import { registryAuthorization } from '../../../../shared/components/registry/external/definition.ts';
import { openJournal } from '../../workspace/journal/journal.ts';
import { createLiveMask } from '../../workspace/journal/mask.ts';
import { Secrets } from '../../secrets/secrets.ts';
import { readRegistryLogin, createRegistryProbe } from './login.ts';

const { signal } = new AbortController();
const login = { user: 'robot$barque', secret: 'harbor' };
const spec = { registry: registrySpec.parse({ kind: 'external', address: 'harbor.corp', project: 'k8s', login }) };
const secretSource = (values: readonly (readonly [string, string])[]) => {
  const secrets = new Secrets(new Map(values), { get: () => Promise.resolve(undefined) }, undefined, signal);
  return { secrets: secrets.get, addToMask: secrets.addToMask, maskSecrets: createLiveMask(secrets.valuesToMask) };
};

describe("the external registry's credentials", () => {
  test('are masked in the journal, including the HTTP header derived from the password', async () => {
    const { maskSecrets, ...source } = secretSource([['harbor', 'Hx7']]);
    const found = await readRegistryLogin(spec, source);
    const authorization = found?.deferredValues[registryAuthorization] ?? '';
    expect(Buffer.from(authorization, 'base64').toString()).toBe('robot$barque:Hx7');
    const folder = await mkdtemp(join(tmpdir(), 'barque-login-'));
    try {
      const journal = await openJournal(join(folder, 'journal.jsonl'), maskSecrets);
      journal.append({ at: 1, type: 'step-output', step: 's', line: `Authorization = "Basic ${authorization}"` });
      await journal.close();
      const written = await readFile(join(folder, 'journal.jsonl'), 'utf8');
      expect(written).toContain('Basic ********');
      expect(written).not.toContain(authorization.slice(0, 8));
      expect(written).not.toContain(authorization.slice(-8));
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  test('are undefined for an in-cluster registry or no registry', async () => {
    const cluster = { registry: registrySpec.parse({ kind: 'cluster' }) };
    for (const none of [{ registry: undefined }, cluster]) {
      expect(await readRegistryLogin(none, secretSource([]))).toBeUndefined();
      expect(await createRegistryProbe(none, secretSource([]))).toBeUndefined();
    }
  });

  test('fail a deployment if the password is missing, while a host survey only reports it', async () => {
    await expect(readRegistryLogin(spec, secretSource([]))).rejects.toMatchObject({ problems: [{ code: 'secrets.missing' }] });
    const probe = await createRegistryProbe(spec, secretSource([]));
    expect(await probe?.({ openDial: () => Promise.resolve(undefined) }, signal)).toEqual({ outcome: 'no-secret', detail: '' });
  });
});
