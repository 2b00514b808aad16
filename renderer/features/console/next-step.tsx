import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { deriveDisplayState } from '../../../shared/cluster/status.ts';
import { runTitles } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { PracticeRepair } from '../../components/practice-hosts.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationButtonLabel, operationDialogMessages } from '../../locales/operations.ts';
import { overviewMessages } from '../../locales/overview.ts';
import { runPageMessages } from '../../locales/run.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { routeToHash, type ScreenName } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { diagnosticsMessages } from '../diagnostics/words.ts';
import { showFindings } from './findings.tsx';
import type { NextStep, UnfinishedStep } from './next-steps.ts';
import { OperationButton } from './operation-button.tsx';
import { ResumeUpgrade } from './resume-upgrade.tsx';
import { isCoveredByVerdict } from './tones.ts';

/** Why a step is recommended, in a sentence. */
export function StepReason({ step }: { readonly step: NextStep }): ReactNode {
  const { advice } = useMessages(consoleMessages);
  const { steps } = useMessages(overviewMessages);
  const { resolve, stateExplanations } = useMessages(statusPageMessages);
  const language = useLanguage();
  const status = useLiveStatus().snapshot?.status;
  if ('nodes' in step) return advice[step.kind](formatNameList(step.nodes, language));
  if (step.kind === 'unfinished') return steps.unfinished(step.name[language]);
  if (step.kind === 'run') return <RunState />;
  if (step.kind === 'rotation') return <RotationState />;
  if (step.kind !== 'deploy' && step.kind !== 'findings') return steps[step.kind];
  return status === undefined || isCoveredByVerdict(status) ? resolve : stateExplanations[deriveDisplayState(status)][1];
}

function RunState(): string {
  const messages = useMessages(runPageMessages);
  const language = useLanguage();
  const { stage, run } = useCluster(({ summary }) => summary);
  const { name, running, failed } = runTitles(run ?? {}, language);
  if (stage === 'running') return run?.paused === true ? messages.pausedTitle(name) : running;
  return stage === 'failed' ? failed : run?.outcome === 'cancelled' ? messages.cancelled(name) : messages.interrupted(name);
}

/** How many of a rotation's three phases are done after each phase that pauses. */
const phasesDone: Readonly<Record<string, number>> = { trust: 1, switch: 2, 'switch-back': 1 };

function RotationState(): string {
  const { steps } = useMessages(overviewMessages);
  const dir = useCluster(({ summary }) => summary.dir);
  const [query] = useCall(dir, (engine, signal) => engine['certificates.caChange']({ dir }, signal));
  const change = query.state === 'answered' ? query.answer.change : undefined;
  const done = change?.isPaused === true ? phasesDone[change.phase] : undefined;
  return done === undefined ? steps.rotation : steps.rotationAt(done);
}

/** The page on which an operation is started again, by what it has half changed. */
const pagesByChange: Readonly<Record<string, ScreenName>> = {
  settings: 'confirm',
  certificates: 'certificates',
  'ca-expiry': 'certificates',
  'ca-keys': 'certificates',
  versions: 'upgrade',
  removal: 'node-status',
  data: 'backups',
};

/** The button that takes a step. */
export function StepButton({ step, variant }: { readonly step: NextStep; readonly variant: 'filled' | 'default' }): ReactNode {
  const messages = useMessages(consoleMessages);
  const { buttons } = useMessages(overviewMessages);
  const { toRun, toDeploy } = useMessages(statusPageMessages);
  const { replace } = useMessages(operationDialogMessages);
  const { banner: workloads } = useMessages(diagnosticsMessages);
  const language = useLanguage();
  const { dir, name: cluster } = useCluster(({ summary }) => summary);
  const bundle = useCluster(({ draft }) => draft.bundle);
  const { refresh } = useLiveStatus();
  const nodes = 'nodes' in step ? step.nodes : [];
  const [node = ''] = nodes;
  const link = (text: string, page: ScreenName, ofNode?: string) => (
    <Button size="xs" variant={variant} component="a" href={routeToHash({ page: 'cluster', dir, step: page, node: ofNode })}>
      {text}
    </Button>
  );
  const button = (text: string, buildRequest: Parameters<typeof OperationButton>[0]['buildRequest']) => (
    <OperationButton variant={variant} buildRequest={buildRequest}>
      {text}
    </OperationButton>
  );
  const move = button(messages.move, () => ({ operation: 'move' }));
  const moveEtcd = button(operationButtonLabel('move-etcd', language), (requestedAt) => ({
    operation: 'move-etcd',
    requestedAt,
    bundle,
    accepted: [],
  }));
  const finish = ({ change, isLatestRun }: UnfinishedStep) =>
    isLatestRun
      ? link(toRun, 'deploy')
      : change === 'addresses'
        ? move
        : change === 'etcd-members'
          ? moveEtcd
          : link(buttons.finish, pagesByChange[change] ?? 'history');
  if (step.kind === 'unfinished') return finish(step);
  const inspect = link(messages.inspect, 'node-status', nodes.length === 1 ? node : undefined);
  const all: Readonly<Record<typeof step.kind, ReactNode>> = {
    run: link(toRun, 'deploy'),
    deploy: link(toDeploy, 'deploy'),
    restore: button(buttons.restore, (requestedAt) => ({ operation: 'restore', requestedAt, cluster })),
    start: button(operationButtonLabel('start', language), () => ({ operation: 'start' })),
    move,
    'move-etcd': moveEtcd,
    'finish-replacement': link(messages.next.confirm, 'confirm'),
    'resume-upgrade': <ResumeUpgrade variant={variant} />,
    renew: button(messages.renew, () => ({ operation: 'renew', isResume: false })),
    defragment: button(operationButtonLabel('defrag', language), (requestedAt) => ({
      operation: 'defrag',
      // the stored name of the request time
      requestedAt,
    })),
    repair: button(messages.repair, () => ({ operation: 'repair' })),
    replace: button(replace, () => ({ operation: 'replace', nodes })),
    inspect: (
      <>
        <PracticeRepair node={node} onRepaired={refresh} />
        {inspect}
      </>
    ),
    findings: (
      <Button size="xs" variant={variant} onClick={showFindings}>
        {buttons.findings}
      </Button>
    ),
    // that page says what must be done before the next phase
    rotation: link(buttons.rotation, 'certificates'),
    'extend-ca': link(messages.next.certificates, 'certificates'),
    workloads: link(workloads.open, 'diagnostics'),
    apply: link(messages.settingsPages.confirm, 'confirm'),
    update: link(buttons.update, 'confirm'),
    uncordon: button(messages.nodes.uncordon, () => ({ operation: 'node-maintenance', action: 'uncordon', nodes: [...nodes] })),
    'back-up': button(operationButtonLabel('back-up', language), (name) => ({ operation: 'back-up', name })),
    upgrade: link(messages.toUpgrade, 'upgrade'),
  };
  return all[step.kind];
}
