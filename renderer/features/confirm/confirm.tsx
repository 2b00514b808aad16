import { Button, Menu, TextInput } from '@mantine/core';
import { memo, startTransition, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { Preview } from '../../../shared/contract/plans.ts';
import { useAction } from '../../api/use-action.ts';
import { useStream } from '../../api/use-stream.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes, saveText } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { Blank, Loading } from '../../components/states.tsx';
import { after } from '../../locales/after.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { steps } from '../../locales/steps.ts';
import { hashOf } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useSpec } from '../../store/use-spec.ts';
import { DraftWrong } from '../checks/draft-wrong.tsx';
import { alikeHosts } from './alike-hosts.ts';
import { CleanReturned } from './clean-returned.tsx';
import { HostPlan } from './host-plan.tsx';
import { InShort } from './in-short.tsx';
import { NewFindings, PlanFindings } from './plan-findings.tsx';
import { type Plan, withWholePlan } from './whole-plan.ts';
import { consoleWords } from '../../locales/console.ts';
import { hasPending } from '../../store/pending.ts';
import { PermanentSettings, RequestedChanges } from './requested.tsx';

/**
 * Shows what will be done. While a run is in progress it shows a link to that instead, because nothing can be compared at the
 * same time.
 */
export function Confirm() {
  const running = useCluster(({ summary }) => summary.stage === 'running');
  return running ? <RunGoesOn /> : <Planned />;
}

function RunGoesOn() {
  const words = useWords(steps);
  const dir = useCluster((state) => state.summary.dir);
  return (
    <Screen
      title={useWords(shell).steps.confirm}
      actions={
        <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
          {useWords(after).toDeploy}
        </Button>
      }
    >
      <Blank title={words.runGoesOn} lead={words.runGoesOnLead} />
    </Screen>
  );
}

/** What will be done, once for all hosts on which the same is done. */
const Hosts = memo(function Hosts({ steps }: Pick<Plan, 'steps'>) {
  // drawn after the summary, in a frame of its own
  const later = useDeferredValue(steps, []);
  const groups = useMemo(() => alikeHosts(later), [later]);
  const { shown, filter, more } = useLongList(groups, {
    textOf: (hosts) => hosts.map(([{ host }]) => host).join(' '),
  });
  return (
    <>
      {filter}
      {shown.map((hosts) => (
        <HostPlan key={hosts[0][0].host} hosts={hosts} />
      ))}
      {more}
    </>
  );
});

/** What will be done, by host, and the button that starts it. */
function Planned() {
  const words = useWords(steps);
  const titles = useWords(shell).steps;
  const language = useLanguage();
  const store = useClusterStore();
  const { dir, name, practice, run, stands } = useCluster((state) => state.summary);
  const accepted = useCluster((state) => state.draft.accepted);
  const drafted = useSpec();
  const text = 'text' in drafted ? drafted.text : '';
  const named = useWords(consoleWords);
  const pending = useCluster((state) => state.pending);
  const mayDiscard = useCluster(hasPending);
  useEffect(() => void store.getState().askPending(), [store, text]);
  const [round, setRound] = useState(0);
  const [doing, setDoing] = useState<Extract<Preview, { type: 'doing' }>['what']>('reach');
  const [plan, setPlan] = useState<(Plan & { readonly of: string }) | undefined>(undefined);
  const [typed, setTyped] = useState('');
  const [blocked, setBlocked] = useState<{ readonly blockers: readonly Finding[]; readonly of: string } | undefined>(undefined);
  const order = `${round} ${JSON.stringify(accepted)} ${text}`;
  const preview = useStream(
    text === '' ? '' : `${language} ${order}`,
    async function* (engine, signal) {
      // the engine takes the bundle from the saved draft
      await store.getState().flush();
      const input = { dir, spec: text, accepted: [...accepted], language, piecesOnly: true };
      yield* withWholePlan(engine['plans.preview'](input, signal));
    },
    (item) => {
      if (item.type === 'doing') setDoing(item.what);
      else if (item.type === 'question') store.getState().ask(item.question);
      else if (item.type === 'blocked') setBlocked({ ...item, of: order });
      else startTransition(() => setPlan({ ...item, of: order }));
    },
  );
  const refused = preview.state === 'failed';
  useEffect(() => store.getState().tellRefused(refused), [refused, store]);
  const again = () => setRound((n) => n + 1);
  const start = useAction(async (engine, signal) => {
    await store.getState().flush();
    await engine['runs.start']({ dir, spec: text, accepted: [...accepted] }, signal);
    await store.getState().refresh();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  // the settings may have changed in another window
  const shown = refused || plan?.of !== order ? undefined : plan;
  const changeSheet = useAction(async (engine, signal, planned: Plan['steps']) => {
    // the document does not show how files differ, which is most of a large plan
    const steps = planned.map((step) => ({ ...step, changes: step.changes.map((change) => ({ ...change, differences: [] })) }));
    const input = { cluster: name, practice, steps, language };
    const sheet = await engine['documents.changeSheet'](input, signal);
    saveBytes(sheet.name, [sheet.content]);
  });
  const forever = shown?.steps.some((step) => step.risk === 'irreversible' && !step.satisfied) ?? false;
  const sure = !forever || typed.trim() === name;
  return (
    <Screen
      title={stands ? named.settingsPages.confirm : titles.confirm}
      lead={run === undefined && !stands ? words.confirmLead : words.confirmLeadAgain}
      aside={
        shown !== undefined && (
          <Menu>
            <Menu.Target>
              <Button variant="default" size="xs" loading={changeSheet.busy}>
                {words.savePlan}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              <Menu.Item onClick={() => saveText(`${name}-plan.md`, 'text/markdown', shown.markdown)}>
                {words.saveMarkdown}
              </Menu.Item>
              <Menu.Item onClick={() => saveText(`${name}-plan.sh`, 'text/x-shellscript', shown.shell)}>
                {words.saveShell}
              </Menu.Item>
              <Menu.Item onClick={() => changeSheet.run(shown.steps)}>{words.saveChangeSheet}</Menu.Item>
            </Menu.Dropdown>
          </Menu>
        )
      }
      why={forever ? words.sure(name) : undefined}
      actions={
        <>
          {mayDiscard && (
            <Button variant="subtle" onClick={() => store.getState().begin({ operation: 'discard' })}>
              {named.pending.discard}
            </Button>
          )}
          <Button variant="default" disabled={text === ''} onClick={again}>
            {words.again}
          </Button>
          {forever && (
            <TextInput
              aria-label={words.typeName}
              placeholder={words.typeName}
              value={typed}
              onChange={(event) => setTyped(event.currentTarget.value)}
            />
          )}
          <Button disabled={shown === undefined || !sure} loading={start.busy} onClick={() => start.run()}>
            {stands ? named.pending.apply : words.start}
          </Button>
        </>
      }
    >
      <ProblemList problems={[...start.problems, ...changeSheet.problems]} />
      <RequestedChanges changes={pending?.changes ?? []} />
      {'problems' in drafted && <DraftWrong problems={drafted.problems} />}
      {refused &&
        (blocked?.of === order ? (
          <PlanFindings findings={blocked.blockers} again={again} />
        ) : (
          <ProblemList problems={preview.problems} retry={again} />
        ))}
      <CleanReturned problems={refused ? preview.problems : []} />
      {text !== '' && shown === undefined && !refused && <Loading what={`${words.doing[doing]}…`} />}
      {shown !== undefined && shown.steps.every(({ satisfied }) => satisfied) && <Blank title={words.nothingToDo} />}
      {shown !== undefined && 'spec' in drafted && (
        <>
          <InShort spec={drafted.spec} steps={shown.steps} practice={practice} />
          <PermanentSettings settings={pending?.permanent ?? []} />
          <NewFindings spec={drafted.spec} findings={shown.warnings} again={again} />
          <Hosts steps={shown.steps} />
        </>
      )}
    </Screen>
  );
}
