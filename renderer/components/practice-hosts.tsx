import { Button } from '@mantine/core';
import type { PracticeHost } from '../../shared/contract/practice.ts';
import type { NodeDraft } from '../../shared/spec/draft/draft.ts';
import { useAction } from '../api/use-action.ts';
import { useCall } from '../api/use-call.ts';
import { deploy } from '../locales/deploy.ts';
import { useWords } from '../locales/language.tsx';
import { useCluster } from '../store/use-cluster.tsx';

/** The simulated hosts; none for a real cluster, and until they are known. */
export function usePracticeHosts(): readonly PracticeHost[] {
  const { dir, practice } = useCluster(({ summary }) => summary);
  const [hosts] = useCall(dir, async (engine, signal) => (practice ? engine['practice.hosts']({ dir }, signal) : []));
  return hosts.state === 'answered' ? hosts.answer : [];
}

/** The simulated host of a row. After a replacement it has another name than the node. */
export const hostOf = (hosts: readonly PracticeHost[], row: NodeDraft | undefined): PracticeHost | undefined =>
  hosts.find(({ nodeAddress }) => nodeAddress === row?.nodeAddress);

/** In practice, where the host of a node has a simulated fault: the button that removes it. */
export function PracticeRepair({ node, repaired }: { readonly node: string | undefined; readonly repaired: () => void }) {
  const words = useWords(deploy);
  const { dir, practice } = useCluster(({ summary }) => summary);
  const row = useCluster(({ draft }) => draft.nodes.find(({ name }) => name === node));
  const [faults, again] = useCall(`${dir} ${row?.nodeAddress ?? ''}`, async (engine, signal) => {
    if (!practice) return [];
    const host = hostOf(await engine['practice.hosts']({ dir }, signal), row);
    return (await engine['practice.faults']({ dir }, signal)).filter((fault) => fault.host === host?.name);
  });
  const found = faults.state === 'answered' ? faults.answer : [];
  const repair = useAction(async (engine, signal) => {
    for (const { host, fault } of found) await engine['practice.mend']({ dir, host, fault }, signal);
    again();
    repaired();
  });
  if (found.length === 0) return null;
  return (
    <Button size="xs" variant="default" loading={repair.busy} onClick={() => repair.run()}>
      {words.repair}
    </Button>
  );
}
