import { Button } from '@mantine/core';
import type { PracticeHost } from '../../shared/contract/practice.ts';
import type { NodeDraft } from '../../shared/spec/draft/draft.ts';
import { useAction } from '../api/use-action.ts';
import { useCall } from '../api/use-call.ts';
import { runPageMessages } from '../locales/run.ts';
import { useMessages } from '../locales/language.tsx';
import { useCluster } from '../store/use-cluster.tsx';

/** Returns the simulated hosts; empty for a real cluster, and while loading. */
export function usePracticeHosts(): readonly PracticeHost[] {
  const { dir, practice } = useCluster(({ summary }) => summary);
  const [hosts] = useCall(dir, async (engine, signal) => (practice ? engine['practice.hosts']({ dir }, signal) : []));
  return hosts.state === 'answered' ? hosts.answer : [];
}

/** Finds the simulated host of a node row. After a replacement, the host's name differs from the node's. */
export const findPracticeHost = (hosts: readonly PracticeHost[], row: NodeDraft | undefined): PracticeHost | undefined =>
  hosts.find(({ nodeAddress }) => nodeAddress === row?.nodeAddress);

/** In practice mode, a button that clears the simulated faults of a node's host. */
export function PracticeRepair({ node, onRepaired }: { readonly node: string | undefined; readonly onRepaired: () => void }) {
  const messages = useMessages(runPageMessages);
  const { dir, practice } = useCluster(({ summary }) => summary);
  const row = useCluster(({ draft }) => draft.nodes.find(({ name }) => name === node));
  const [faults, refetch] = useCall(`${dir} ${row?.nodeAddress ?? ''}`, async (engine, signal) => {
    if (!practice) return [];
    const host = findPracticeHost(await engine['practice.hosts']({ dir }, signal), row);
    return (await engine['practice.faults']({ dir }, signal)).filter((fault) => fault.host === host?.name);
  });
  const activeFaults = faults.state === 'answered' ? faults.answer : [];
  // `practice.mend` clears a simulated fault
  const repair = useAction(async (engine, signal) => {
    for (const { host, fault } of activeFaults) await engine['practice.mend']({ dir, host, fault }, signal);
    refetch();
    onRepaired();
  });
  if (activeFaults.length === 0) return null;
  return (
    <Button size="xs" variant="default" loading={repair.busy} onClick={() => repair.run()}>
      {messages.repair}
    </Button>
  );
}
