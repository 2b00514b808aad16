import { Button } from '@mantine/core';
import { useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { commonMessages } from '../../locales/shared.ts';
import { shellMessages } from '../../locales/shell.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore, useDraft } from '../../store/use-cluster.tsx';
import { useStoredSecrets } from '../../store/use-stored-secrets.ts';
import type { StoredSecrets } from './access-fields.tsx';
import { SelectedNodePanel } from './selected-node.tsx';
import { CommonLogin } from './common-login.tsx';
import { useDraftSpec } from './field-problems.ts';
import type { Cursor } from './grid-keys.ts';
import { NodeTable } from './node-table.tsx';
import { RecoverCluster } from './recover-cluster.tsx';
import { useSelectLinkedNode } from './use-linked-node.ts';
import { useAutoSurvey } from './use-auto-survey.ts';
import { useRequiredSecrets } from './secret-input.tsx';
import { useNodeEdits } from './use-node-edits.ts';
import { WizardActions } from '../../components/wizard-actions.tsx';
import { consoleMessages } from '../../locales/console.ts';

const noSecrets: ReadonlySet<string> = new Set();

/** The screen for nodes: the common login, the table, and the facts of each host as soon as it is connected. */
export function Nodes() {
  const messages = useMessages(nodesMessages);
  const { steps } = useMessages(shellMessages);
  const common = useMessages(commonMessages);
  const store = useClusterStore();
  const { settingsPages } = useMessages(consoleMessages);
  const { dir, stands: isDeployed } = store.getState().summary;
  const edits = useNodeEdits();
  const { errors } = useDraftSpec();
  const hosts = useCluster((state) => state.hosts);
  const isProbing = useCluster((state) => state.surveying);
  const probeProblems = useCluster((state) => state.surveyProblems);
  const [cursor, setCursor] = useState<Cursor>({ at: { row: 0, column: 0 }, anchor: { row: 0, column: 0 } });
  const [names = noSecrets, refetch] = useStoredSecrets();
  const storedSecrets: StoredSecrets = {
    names,
    refresh: () => {
      refetch();
      // Failed hosts may be reachable with the new secret; a probe in progress may have started without it.
      const { hosts: latest, surveying: isSurveying, forgetHosts } = store.getState();
      if (isSurveying) probeHosts(unprobedNodeNames(nodes, latest));
      else forgetHosts([...latest].flatMap(([name, { state }]) => (state === 'probed' ? [] : [name])));
    },
  };
  const requiredSecrets = useRequiredSecrets();
  const { nodes } = edits;
  useSelectLinkedNode(nodes, setCursor);
  const missingSecrets = requiredSecrets.filter(({ name }) => !storedSecrets.names.has(name)).length;
  const connectedCount = nodes.filter(({ name }) => hosts.get(name)?.state === 'probed').length;
  const errorCount = [...errors.keys()].filter((fieldPath) => fieldPath.includes('/')).length;
  const probeHosts = (only?: readonly string[]) => {
    const { flush, survey: startSurvey } = store.getState();
    // With an empty spec the engine uses the saved draft, which may still be incomplete.
    void flush().then(() => startSurvey('', only));
  };
  useAutoSurvey(errors, requiredSecrets, storedSecrets.names, probeHosts);
  const isSurvey = useDraft((draft) => draft.purpose === 'survey');
  const handleNext = () => goTo({ page: 'cluster', dir, step: isSurvey ? 'survey' : 'network' });
  const areAllConnected = nodes.length > 0 && connectedCount === nodes.length;
  const actionHint =
    nodes.length === 0
      ? messages.emptyTitle
      : errorCount > 0
        ? messages.errorCount(errorCount)
        : missingSecrets > 0
          ? messages.missingSecrets(missingSecrets)
          : messages.connectedOf(connectedCount, nodes.length);
  return (
    <Screen
      layout="width"
      title={isDeployed ? settingsPages.nodes : steps.nodes}
      lead={messages.lead}
      actionHint={actionHint}
      actions={
        <>
          <Button
            variant={areAllConnected || isDeployed ? 'default' : 'filled'}
            loading={isProbing}
            disabled={nodes.length === 0}
            onClick={() =>
              probeHosts(connectedCount > 0 && connectedCount < nodes.length ? unprobedNodeNames(nodes, hosts) : undefined)
            }
          >
            {hosts.size > 0 ? messages.connectAgain : messages.connect}
          </Button>
          <WizardActions>
            <Button variant={areAllConnected ? 'filled' : 'default'} disabled={nodes.length === 0} onClick={handleNext}>
              {common.next}
            </Button>
          </WizardActions>
        </>
      }
    >
      <CommonLogin storedSecrets={storedSecrets} errors={errors} />
      <ProblemList problems={probeProblems} />
      <RecoverCluster />
      <NodeTable edits={edits} errors={errors} cursor={cursor} move={setCursor} storedSecrets={storedSecrets} />
      <SelectedNodePanel
        node={nodes[cursor.at.row]}
        storedSecrets={storedSecrets}
        errors={errors}
        edits={edits}
        probeHosts={probeHosts}
      />
    </Screen>
  );
}

const unprobedNodeNames = (nodes: readonly NodeDraft[], hosts: ReadonlyMap<string, { readonly state: string }>): string[] =>
  nodes.map(({ name }) => name).filter((name) => hosts.get(name)?.state !== 'probed');
