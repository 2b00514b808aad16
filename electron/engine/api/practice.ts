import type { Calls } from '../../../shared/contract/engine-api.ts';
import type { practice } from '../../../shared/contract/practice.ts';
import { layout } from '../../../shared/model/layout.ts';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import { newDraft } from '../../../shared/spec/draft/new-draft.ts';
import { createCluster } from './clusters.ts';
import type { EngineState } from './engine-state.ts';
import { clusterSummary } from '../use-cases/run-history.ts';

/** The engine calls of practice mode, which runs against simulated hosts. */
export const practiceCalls = (engine: EngineState): Pick<Calls<AbortSignal>, keyof typeof practice> => {
  const getHosts = async (dir: string) => engine.practiceHosts.get(await engine.clusters.getAny(dir));
  return {
    'practice.start': async ({ purpose, ...size }, signal) => {
      const draft = newDraft('practice', purpose);
      const workspace = await createCluster(engine, draft, undefined, true);
      const { spec, bundle, credentials } = await engine.practiceHosts.start(workspace, size, signal);
      await workspace.vault.set(credentials.secret, credentials.password);
      await workspace.saveDraft({ ...draft, ...specToDraft(spec), name: workspace.cluster.name, bundle });
      return clusterSummary(workspace, engine.runs);
    },
    'practice.hosts': async ({ dir }) => {
      const { all, spares } = await getHosts(dir);
      return [...all, ...spares].map(({ name, address, port, nodeAddress }, index) => ({
        name,
        address,
        port,
        nodeAddress,
        isSpare: index >= all.length,
      }));
    },
    'practice.faults': async ({ dir }) => [...(await getHosts(dir)).faults()],
    'practice.inject': async ({ dir, host, fault }) => {
      (await getHosts(dir)).injectFault(host, fault);
      return {};
    },
    // removes static pod manifests and disables a kubelet, for practising a repair
    'practice.damage': async ({ dir, masters, host }) => {
      const { onHost } = await getHosts(dir);
      for (const master of masters)
        for (const pod of ['keepalived', 'kube-scheduler']) onHost(master).removeFile(`${layout.staticPods}/${pod}.yaml`);
      onHost(host).disableUnit(layout.kubeletUnit);
      return {};
    },
    // moves all hosts to another subnet, for practising an IP address change
    'practice.move': async ({ dir }) => {
      const { all, spares, readdress } = await getHosts(dir);
      const [from, to] = all[0]?.nodeAddress.startsWith('10.90.') ? ['10.90', '10.91'] : ['10.91', '10.90'];
      await readdress(new Map([...all, ...spares].map(({ name, nodeAddress }) => [name, nodeAddress.replace(from, to)])));
      return { prefix: `${from}.0.0/16=${to}.0.0/16` };
    },
    // changes the IP address of one host
    'practice.readdress': async ({ dir, host }) => {
      const { all, spares, readdress } = await getHosts(dir);
      const current = [...all, ...spares].find(({ name }) => name === host)?.nodeAddress ?? '';
      // practice networks are a /16, and their hosts are in its lower half
      const address = current.replace(/\d+(?=\.\d+$)/, (third) => String(Number(third) ^ 128));
      await readdress(new Map([[host, address]]), { keepsOthersRunning: true });
      return { address };
    },
    // clears an injected fault
    'practice.mend': async ({ dir, host, fault }) => {
      (await getHosts(dir)).clearFault(host, fault);
      return {};
    },
  };
};
