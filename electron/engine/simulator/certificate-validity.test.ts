import { afterEach, expect, it } from 'vitest';
import { daysLeft } from '../../../shared/cluster/certificates/inventory.ts';
import { validityPresets } from '../../../shared/cluster/certificates/validity.ts';
import { collectCertificateInventory } from '../cluster/certificates/inventory.ts';
import { loadCertificates } from '../cluster/material/cluster-material.ts';
import { type Practice, startPractice } from './practice.fixture.ts';

const { signal } = new AbortController();
let practice: Practice;
afterEach(() => practice.close());

it('issues every certificate for ten years if the spec says so, also after an interruption and on a new worker', async () => {
  practice = await startPractice(3, 2, 1000, 'memory');
  const full = { ...practice.spec, certificates: { ...practice.spec.certificates, validity: validityPresets['years-10'] } };
  const smaller = { ...full, nodes: full.nodes.filter(({ name }) => name !== 'worker-2') };
  for (const step of ['init/master-1', 'join/master-2']) {
    const abort = new AbortController();
    const observer = (event: { type: string; step?: string }) => {
      if (event.type === 'step-started' && event.step === step) abort.abort();
    };
    expect((await practice.deploy({ spec: smaller, signal: abort.signal, observer })).result.outcome).toBe('cancelled');
  }
  for (const spec of [smaller, full]) expect((await practice.deploy({ spec })).result.problems).toEqual([]);

  const fleet = await practice.connect(full);
  const entries = await collectCertificateInventory(full, await loadCertificates(practice.workspace), fleet, signal);
  await fleet.close();
  const wrong = entries.filter(
    ({ certificate }) => certificate?.length !== 'as-specified' || daysLeft(certificate, Date.now()) < 3640,
  );
  expect(wrong).toEqual([]);
  expect(entries.filter(({ host }) => host === 'worker-2').map(({ match }) => match)).not.toContain('missing');
  expect(entries.length).toBeGreaterThan(40);
});
