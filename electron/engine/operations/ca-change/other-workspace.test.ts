import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { type CaPhase, nextPhases } from '../../../../shared/cluster/certificates/ca-change.ts';
import { clusterRecord, withOperations } from '../../../../shared/cluster/record.ts';
import { barqueFiles, layout } from '../../../../shared/model/layout.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { splitPem } from '../../secrets/pki/inspect.ts';
import { kubectl } from '../../simulator/cluster-view.fixture.ts';
import { type OperateOptions, Practice } from '../../simulator/practice.fixture.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { collectProblemCodes, copyWorkspace } from '../../simulator/two-operators.fixture.ts';
import { findCaChange } from '../../use-cases/certificates.ts';
import { recordText } from '../../workspace/record.ts';
import { createWorkspace, openWorkspace } from '../../workspace/workspace.ts';
import { cancelAt, expectMutualTrust, expectSettled, isTrustedBy, nextRequestTime, warningCodes } from './ca-change.fixture.ts';

const pki = layout.kubernetesPki;
const success = { outcome: 'success', problems: [] };

let first: Practice;
let spec: ClusterSpec;
afterEach(() => first.close());

const read = (path: string, host = 'master-2'): string => first.onHost(host).readFile(path) ?? '';
const offered = async ({ workspace }: Practice) => nextPhases(await findCaChange(workspace));
const start = (operator: Practice, phase: CaPhase, options: OperateOptions = {}, requestedAt = nextRequestTime()) =>
  operator.operate(
    phase === 'extend' ? { operation: 'extend-ca', requestedAt } : { operation: 'rotate-ca', phase, requestedAt },
    { spec, ...options },
  );

/**
 * Runs phases; `switch:STEP:N` is cancelled after N of those steps. After every step all nodes trust each other.
 * @returns the masters in the order of the last phase
 */
async function run(operator: Practice, phases: string): Promise<string[]> {
  let order: string[] = [];
  for (const [name, step, nth] of phases.split(' ').map((one) => one.split(':'))) {
    const phase = (['extend', 'trust', 'switch', 'switch-back', 'drop', 'undo'] as const).find((one) => one === name);
    const cancel = step === undefined ? {} : cancelAt(`${step}/`, Number(nth));
    const failures: unknown[] = [];
    const observer: OperateOptions['observer'] = (event) => {
      if (event.type === 'run-started')
        order = event.steps.flatMap(({ id, host }) => (id.startsWith('ca-control-plane/') ? [host] : []));
      try {
        if (event.type === 'step-finished' && event.step.startsWith('ca-control-plane')) expectMutualTrust(first, spec);
      } catch (error) {
        failures.push(error);
      }
      cancel.observer?.(event);
    };
    const end = await start(operator, phase ?? expect.unreachable(), { ...cancel, observer });
    expect(end, name).toMatchObject(step === undefined ? success : { outcome: 'cancelled' });
    expect(failures).toEqual([]);
    expectMutualTrust(first, spec);
  }
  return order;
}

/** Makes the masters' record that of release 0.4.0, which lists no unfinished operations. */
function eraseOperations(): void {
  for (const host of ['master-1', 'master-2', 'master-3']) {
    const record = clusterRecord.parse(JSON.parse(read(barqueFiles.record, host)));
    first.onHost(host).writeFile(barqueFiles.record, recordText(withOperations(record, undefined)));
  }
}

async function recoverWorkspace(): Promise<Practice> {
  const dir = join(first.folder, 'recovered');
  await first.recover(await createWorkspace(dir, 'practice', { spec: first.hosts.specYaml, practice: true }), { spec });
  return new Practice(first.folder, first.hosts, await openWorkspace(dir), first.transport);
}

/** The exported admin certificate works at every API server. */
async function expectAdminAccess({ workspace }: Practice): Promise<void> {
  const [, data = ''] =
    /client-certificate-data: (\S+)/.exec(await readFile(join(workspace.exports, 'admin.conf'), 'utf8')) ?? [];
  for (const { name } of spec.nodes.filter(({ roles }) => roles.includes('master')))
    expect(isTrustedBy(Buffer.from(data, 'base64').toString(), read(`${pki}/ca.crt`, name)), name).toBe(true);
}

const etcdCaPath = (): string => (spec.etcd.topology === 'stacked' ? `${pki}/etcd/ca.crt` : `${layout.etcdPki}/ca.crt`);
const readCaFiles = (): string[] =>
  [`${pki}/ca.crt`, `${pki}/front-proxy-ca.crt`, `${pki}/sa.pub`, etcdCaPath()].map((path) => read(path));

/** Each CA file has one entry, which is the original one only if the rotation was undone. */
function expectCas(original: readonly string[], isUndone: boolean): void {
  expect(readCaFiles().map((file, i) => [splitPem(file).length, file === original[i]])).toEqual(
    original.map(() => [1, isUndone]),
  );
}

const afterOneMaster = 'ca-control-plane:1';

describe('a CA change that another workspace began', () => {
  it.each([
    ['0.4.0', 'external', 'recovered', `trust switch:${afterOneMaster}`, 'trust', 'trust switch drop'],
    ['0.4.0', 'stacked', 'synced', 'trust switch', 'drop switch-back', 'switch-back undo'],
    ['recorded', 'external', 'synced', 'trust', 'trust undo', 'trust switch drop'],
    ['0.4.0', 'stacked', 'recovered', `trust switch:${afterOneMaster}`, 'switch switch-back', 'switch drop'],
    ['0.4.0', 'stacked', 'recovered', `trust:${afterOneMaster}`, 'trust undo', 'undo'],
    ['recorded', 'stacked', 'recovered', `trust switch switch-back:${afterOneMaster}`, 'switch switch-back', 'switch-back undo'],
    ['0.4.0', 'stacked', 'recovered', `trust switch drop:${afterOneMaster}`, 'drop', 'drop'],
    ['0.4.0', 'stacked', 'synced', 'trust switch drop:ca-node:1', 'drop', 'drop'],
    ['0.4.0', 'external', 'recovered', 'trust', 'trust undo', 'undo'],
    ['recorded', 'external', 'recovered', 'trust switch', 'drop', 'drop'],
    ['recorded', 'external', 'synced', `trust switch:${afterOneMaster}`, 'switch-back trust', 'switch-back undo'],
    ['0.4.0', 'external', 'synced', 'trust undo:ca-control-plane:3', 'trust undo', 'undo'],
  ] as const)(
    '%s, with %s etcd, in a workspace %s after %s, offers %s; %s ends it',
    async (by, topology, how, before, next, after) => {
      ({ practice: first, spec } = await savedCluster(3, 1, { topology, autoRenew: false }));
      const [copy, original] = [await copyWorkspace(first), readCaFiles()];
      await run(first, before);
      if (by === '0.4.0') eraseOperations();
      const second = how === 'synced' ? (await copy.sync(spec), copy) : await recoverWorkspace();
      if (how === 'synced') await expectAdminAccess(second);
      expect([...(await offered(second))].sort()).toEqual(next.split(' ').sort());
      await run(second, after);
      expectCas(original, after.endsWith('undo'));
      await expectAdminAccess(second);
      await expectSettled(second, spec);

      await first.sync(spec);
      await expectAdminAccess(first);
      expect(await findCaChange(first.workspace)).toBeUndefined();
      const keys = await first.workspace.vault.names();
      expect(keys.filter((name) => name.includes('rotation'))).toEqual([]);
      // only a key that the second workspace has created for an external etcd is out of reach
      expect(keys.includes(pkiNames.etcdAuthority.key)).toBe(topology === 'stacked' || !after.startsWith('trust'));
    },
  );

  it('publishes other new CAs although it resumes a request that has published the lost ones', async () => {
    ({ practice: first, spec } = await savedCluster(1, 0, { topology: 'stacked' }));
    const [copy, requestedAt, warnings] = [await copyWorkspace(first), nextRequestTime(), new Array<string>()];
    await start(first, 'trust', cancelAt('ca-node/'), requestedAt);
    await copy.sync(spec);
    expect(await start(copy, 'trust', warningCodes(warnings), requestedAt)).toMatchObject(success);
    expect(warnings).toContain('ca.new-keys-lost');
    const info = await kubectl(first, 'master-1', '--namespace', 'kube-public', 'get', 'configmap', 'cluster-info', '-o', 'json');
    expect(info.output).toContain(Buffer.from(read(`${pki}/ca.crt`, 'master-1')).toString('base64'));

    await first.sync(spec);
    expect(await offered(first)).toEqual(['trust', 'undo']);
    await run(copy, 'switch');
    await first.sync(spec);
    expect(await offered(first)).toEqual(['drop', 'switch-back']);
    await run(first, 'drop');
    await expectSettled(first, spec);
  });

  it('is not undone while a master presents certificates of the new CAs', async () => {
    ({ practice: first, spec } = await savedCluster(3, 1, { autoRenew: false }));
    const copy = await copyWorkspace(first);
    await run(first, 'trust switch:ca-control-plane:2');
    await copy.sync(spec);
    await run(copy, `trust:${afterOneMaster}`);
    expect(await collectProblemCodes(start(copy, 'undo'))).toEqual(['ca.change-unfinished']);
    await run(copy, 'trust undo');
    await expectSettled(copy, spec);
  });

  it('is read by a sync in a workspace that has both CAs but no ca-change.json', async () => {
    ({ practice: first, spec } = await savedCluster(3, 1, { topology: 'stacked' }));
    await run(first, `trust switch:${afterOneMaster}`);
    const second = await recoverWorkspace();
    await rm(join(second.workspace.dir, 'ca-change.json'));
    expect(await collectProblemCodes(start(second, 'trust'))).toEqual(['ca.rotation-elsewhere']);
    await second.sync(spec);
    expect(await offered(second)).toEqual(['switch', 'switch-back']);
  });

  it('is finished by a recovered workspace if it is an extension, even without the key of etcd’s CA', async () => {
    ({ practice: first, spec } = await savedCluster(3, 1, { autoRenew: false }));
    const [updated, , last] = await run(first, `extend:${afterOneMaster}`);
    eraseOperations();
    const extended = read(etcdCaPath(), updated);
    const second = await recoverWorkspace();
    expect(await offered(second)).toEqual(['extend']);
    await run(second, 'extend');
    expect(read(etcdCaPath(), last)).toBe(extended);
    await expectSettled(second, spec);
  });
});

describe('a rotation in which a master dies for good', () => {
  it.each([
    ['external', 'own', `trust:${afterOneMaster}`, 2, 'trust switch drop'],
    ['stacked', 'own', `trust switch:${afterOneMaster}`, 2, 'switch drop'],
    ['external', 'own', `trust switch drop:${afterOneMaster}`, 1, 'drop'],
    ['stacked', 'recovered', `trust switch:${afterOneMaster}`, 1, 'trust switch drop'],
    ['external', 'recovered', 'trust switch:ca-control-plane:2', 3, 'switch drop'],
  ] as const)(
    'goes on with %s etcd in the %s workspace after %s without master %s of its order',
    async (topology, whose, before, position, after) => {
      ({ practice: first, spec } = await savedCluster(3, 1, { topology }));
      const dead = (await run(first, before))[position - 1] ?? expect.unreachable();
      first.onHost(dead).cutPower();
      const operator = whose === 'own' ? first : await recoverWorkspace();
      expect(await operator.operate({ operation: 'leave', nodes: [dead], gone: true }, { spec })).toMatchObject(success);
      spec = { ...spec, nodes: spec.nodes.filter(({ name }) => name !== dead) };
      await run(operator, after);
      expect(await findCaChange(operator.workspace)).toBeUndefined();
      for (const { name } of spec.nodes) expect(splitPem(read(`${pki}/ca.crt`, name))).toHaveLength(1);
      expect(await operator.readState(spec)).toEqual({ kind: 'running' });
    },
  );
});
