import { Menu } from '@mantine/core';
import { useState } from 'react';
import { practiceUpgradeBundlePath } from '../../shared/bundle/practice/practice.ts';
import type { PracticeFault } from '../../shared/contract/practice.ts';
import { explainForUi } from '../../shared/problems/problem.ts';
import type { NodeDraft } from '../../shared/spec/draft/draft.ts';
import { useAction } from '../api/use-action.ts';
import { findPracticeHost } from '../components/practice-hosts.tsx';
import { consoleMessages } from '../locales/console.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { goTo } from '../router/use-route.tsx';
import { useOpenDialog, useCluster, useClusterStore } from '../store/use-cluster.tsx';
import { useLiveStatus } from '../store/use-live-status.ts';
import { hasRole } from '../../shared/spec/draft/row-roles.ts';

type Hint = 'joinWillFail' | 'isPoweredOff' | 'isFull' | 'isDamaged';

/** A menu of one-click exercises for a practice cluster, whose hosts are simulated. Each opens the page that handles its fault. */
export function PracticeExercises() {
  const messages = useMessages(consoleMessages).exercises;
  const language = useLanguage();
  const store = useClusterStore();
  const { dir, stands: isDeployed, run } = useCluster(({ summary }) => summary);
  const nodes = useCluster(({ draft }) => draft.nodes);
  const openDialog = useOpenDialog();
  const { refresh } = useLiveStatus();
  // shown until the next run
  const [notice, setNotice] = useState<{ readonly hint: Hint; readonly node: string; readonly run: string | undefined }>();
  const masters = nodes.filter((node) => hasRole(node, 'master'));
  const inject = useAction(async (engine, signal, row: NodeDraft | undefined, fault: PracticeFault | 'damage', hint: Hint) => {
    const hosts = await engine['practice.hosts']({ dir }, signal);
    const host = findPracticeHost(hosts, row);
    if (host === undefined || row === undefined) return;
    if (fault === 'damage') {
      // deletes static pod manifests on the last two masters, and disables the host's kubelet
      const damaged = masters.slice(-2).flatMap((master) => findPracticeHost(hosts, master)?.name ?? []);
      await engine['practice.damage']({ dir, masters: damaged, host: host.name }, signal);
    } else await engine['practice.inject']({ dir, host: host.name, fault }, signal);
    setNotice({ hint, node: row.name, run: run?.id });
    if (!isDeployed) return;
    goTo({ page: 'cluster', dir });
    refresh();
  });
  // the `move` operation changes addresses: here of all hosts, to another subnet
  const moveSubnet = useAction(async (engine, signal) => {
    const { prefix } = await engine['practice.move']({ dir }, signal);
    goTo({ page: 'cluster', dir });
    refresh();
    openDialog?.({ operation: 'move', list: prefix });
  });
  const moveNode = useAction(async (engine, signal) => {
    const row = nodes.at(-1);
    const host = findPracticeHost(await engine['practice.hosts']({ dir }, signal), row);
    if (host === undefined || row === undefined) return;
    const { address } = await engine['practice.readdress']({ dir, host: host.name }, signal);
    goTo({ page: 'cluster', dir });
    refresh();
    openDialog?.({ operation: 'move', list: `${row.name} ${address}` });
  });
  const upgrade = () =>
    openDialog?.({
      operation: 'upgrade',
      bundle: practiceUpgradeBundlePath(store.getState().draft.bundle),
      accepted: [],
      services: [],
    });
  const [failure] = [...inject.problems, ...moveSubnet.problems, ...moveNode.problems];
  return (
    <>
      <b className="exercises" role="status">
        {failure ? explainForUi(failure, language).what : notice && notice.run === run?.id && messages[notice.hint](notice.node)}
      </b>
      <Menu position="bottom-end">
        <Menu.Target>
          <button type="button" className="faults-open">
            {messages.title}
          </button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item
            disabled={isDeployed || nodes.length < 2}
            onClick={() => inject.run(nodes.at(-1), 'join-fails', 'joinWillFail')}
          >
            {messages.failedJoin}
          </Menu.Item>
          <Menu.Label>{messages.deployed}</Menu.Label>
          <Menu.Item disabled={!isDeployed} onClick={() => inject.run(masters[0], 'power-off', 'isPoweredOff')}>
            {messages.loseMaster}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed} onClick={() => inject.run(nodes.at(-1), 'disk-full', 'isFull')}>
            {messages.fullDisk}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed || !openDialog} onClick={() => inject.run(nodes.at(-1), 'damage', 'isDamaged')}>
            {messages.loseRedundancy}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed || !openDialog || moveSubnet.busy} onClick={() => moveSubnet.run()}>
            {messages.move}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed || !openDialog || moveNode.busy} onClick={() => moveNode.run()}>
            {messages.moveNode}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed || !openDialog} onClick={() => openDialog?.({ operation: 'add-nodes' })}>
            {messages.scaleOut}
          </Menu.Item>
          <Menu.Item disabled={!isDeployed || !openDialog} onClick={upgrade}>
            {messages.upgrade}
          </Menu.Item>
        </Menu.Dropdown>
      </Menu>
    </>
  );
}
