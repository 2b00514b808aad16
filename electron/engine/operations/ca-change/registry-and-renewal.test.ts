import { createPrivateKey, X509Certificate } from 'node:crypto';
import { afterEach, describe, expect, it } from 'vitest';
import type { CaPhase } from '../../../../shared/cluster/certificates/ca-change.ts';
import { registryTlsPaths } from '../../../../shared/components/registry/cluster/distribution.ts';
import { authorityFile } from '../../../../shared/components/runtime/containerd/registry-hosts.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { type ClusterSpec, clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import { splitPem } from '../../secrets/pki/inspect.ts';
import type { OperateOptions, Practice } from '../../simulator/practice.fixture.ts';
import { savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { collectProblemCodes } from '../../simulator/two-operators.fixture.ts';
import { readCaChange } from '../../workspace/ca-change.ts';

const masters = ['master-1', 'master-2', 'master-3'];
const hosts = [...masters, 'worker-1'];
const success = { outcome: 'success', problems: [] };

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const apply = (options: OperateOptions = {}) =>
  practice.operate({ operation: 'deploy', bundle: practice.hosts.bundle, accepted: [] }, { spec, ...options });

async function start(topology: 'external' | 'stacked', options?: OperateOptions): Promise<void> {
  const saved = await savedCluster(3, 1, { topology });
  practice = saved.practice;
  const certificates = { ...saved.spec.certificates, autoRenew: true };
  spec = clusterSpec.parse({ ...saved.spec, registry: { kind: 'cluster' }, certificates });
  expect(await apply(options)).toMatchObject(success);
}

let requests = 0;
function change(phase: CaPhase, options: OperateOptions = {}) {
  const requestedAt = `20270101-0000${String(requests++).padStart(2, '0')}`;
  return practice.operate(
    phase === 'extend' ? { operation: 'extend-ca', requestedAt } : { operation: 'rotate-ca', phase, requestedAt },
    { spec, ...options },
  );
}

const read = (host: string, path: string): string => practice.onHost(host).readFile(path) ?? '';
const certificatesIn = (host: string, path: string) => splitPem(read(host, path)).map((pem) => new X509Certificate(pem));

/** The simulator does not verify certificates, so this does. Each entry is a node and a registry that it cannot pull from. */
const listDistrustedRegistries = (): string[] =>
  masters.flatMap((master) => {
    const [served] = certificatesIn(master, registryTlsPaths.certificate);
    return hosts
      .filter((host) => !certificatesIn(host, authorityFile).some((ca) => served?.verify(ca.publicKey)))
      .map((host) => `${host} ${master}`);
  });

/** The certificate and key files of the CAs that a master's renewal script signs with. */
const listRenewalCas = (master: string): string[][] =>
  [...new Set(read(master, autoRenewal.script).match(/(?<=^ {2}"\$1" )\S+ \S+/gm))].map((pair) => pair.split(' '));

/** kubeadm signs with the first certificate of a file. */
function expectRenewalCanSign(): void {
  for (const master of masters) {
    const matches = listRenewalCas(master).map(([certificate = '', key = '']) =>
      certificatesIn(master, certificate)[0]?.checkPrivateKey(createPrivateKey(read(master, key))),
    );
    expect(matches, master).toEqual([true, true, true]);
  }
}

/** The files on all hosts that contain the first line of one of these keys. */
const findKeys = (keys: readonly string[]): string[] =>
  hosts.flatMap((host) =>
    practice
      .onHost(host)
      .listDiskContents()
      .map((line) => line.split(' ')[0] ?? '')
      .filter((path) => keys.some((key) => read(host, path).includes(key.split('\n')[1] ?? '')))
      .map((path) => `${host} ${path}`),
  );

describe.each(['external', 'stacked'] as const)(
  'with a registry and automatic renewal on the masters, and %s etcd',
  (topology) => {
    it('every node trusts every registry after each step, and the masters can renew after each phase', async () => {
      await start(topology);
      const oldKeys = listRenewalCas('master-1').map(([, key = '']) => read('master-1', key));
      for (const phase of ['extend', 'trust', 'switch', 'drop'] as const) {
        const [distrusted, restarted] = [new Array<string>(), new Array<string>()];
        const observer = (event: RunEvent) => {
          if (event.type === 'step-finished') distrusted.push(...listDistrustedRegistries());
          if (event.type === 'resource-changed' && event.what === `service ${layout.registryUnit}`) restarted.push(event.step);
        };
        expect(await change(phase, { observer })).toMatchObject(success);
        expect(distrusted, phase).toEqual([]);
        expect(restarted.sort(), phase).toEqual(masters.map((master) => `ca-control-plane/${master}`));
        expect(read('worker-1', authorityFile), phase).toBe(read('master-1', `${layout.kubernetesPki}/ca.crt`));
        expectRenewalCanSign();
      }
      expect(findKeys(oldKeys)).toEqual([]);
      expect((await practice.readStatus(spec)).health?.verdict).toBe('healthy');
      expect((await practice.deploy({ spec })).changes).toBe(0);
    });
  },
);

it('a master whose registry was skipped fails neither a renewal nor a rotation, and later serves with the new CA', async () => {
  await start('external', { skipped: [{ step: 'registry/master-2', by: 'ops@laptop', at: 0 }] });
  expect(await practice.renew({ spec })).toMatchObject(success);
  for (const phase of ['trust', 'switch', 'drop'] as const) expect(await change(phase)).toMatchObject(success);
  expect((await practice.deploy({ spec })).result).toMatchObject(success);
  expect(listDistrustedRegistries()).toEqual([]);
});

it('a rotation is refused while a master renews its certificates, before it stores new CAs', async () => {
  await start('external');
  practice.onHost('master-2').startAutoRenewal();
  expect(await collectProblemCodes(change('trust'))).toEqual(['node.renewing']);
  expect(await readCaChange(practice.workspace.dir)).toBeUndefined();
});
