import { Button } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import type { Assessment } from '../../../shared/adopt/assessment.ts';
import type { CareRequest } from '../../../shared/adopt/care.ts';
import { assessmentPage, assessmentTables, type Table } from '../../../shared/reports/assessment/document.ts';
import { assessmentMessages } from '../../../shared/reports/assessment/messages.ts';
import { useCall } from '../../api/use-call.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { Loading, QueryResult } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { UnlockDialog } from '../../components/unlock-dialog.tsx';
import { formatByteSize, formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { welcomeRoute } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { CareDialog } from './care-dialog.tsx';
import { type AskDuring, useHostKeyDialog } from './host-keys.tsx';
import { useLoginForm } from './login-form.tsx';
import { adoptMessages, chipOf, labelOf } from './messages.ts';
import { OperationsPanel } from './operations-panel.tsx';
import './adopt.css';
import { AdoptedHistory } from './history.tsx';

/** An adopted cluster: its stored assessment until a new one is ready, its backups, and its operations. */
export function AdoptedCluster({ dir }: { readonly dir: string }) {
  const language = useLanguage();
  const messages = useMessages(adoptMessages);
  const [hostKeyDialog, askDuring] = useHostKeyDialog();
  const [dialog, setDialog] = useState<CareRequest | 'login' | 'unlock'>();
  const [round, setRound] = useState(0);
  const [stored, reopen] = useCall(dir, (engine, signal) => engine['adopt.open']({ dir }, signal));
  const [current] = useCall(`${round}`, async (engine, signal) => {
    for await (const item of askDuring(engine['adopt.assess']({ dir }, signal))) if (item.type === 'assessed') return item;
    return undefined;
  });
  const refresh = () => {
    setDialog(undefined);
    setRound(round + 1);
    reopen();
  };
  const cluster = stored.state === 'answered' ? stored.answer : undefined;
  const assessment = (current.state === 'answered' ? current.answer?.assessment : undefined) ?? cluster?.latest;
  const problems =
    current.state === 'failed' ? current.problems : current.state === 'answered' ? (current.answer?.problems ?? []) : [];
  const isAssessing = current.state === 'loading';
  const careButton = (request: CareRequest, isPrimary = false, isDisabled = false) => (
    <Button
      key={request.action}
      variant={isPrimary ? 'filled' : 'default'}
      disabled={isAssessing || isDisabled}
      onClick={() => setDialog(request)}
    >
      {labelOf(request, messages)}…
    </Button>
  );
  const needsRenewal = assessment?.findings.some(({ code }) => code.startsWith('certificates-')) === true;
  return (
    <Screen
      title={cluster?.name ?? messages.adopted}
      lead={useMessages(assessmentMessages).scope}
      headerExtra={cluster?.practice === true && <span className="chip practise">{messages.practice}</span>}
      layout="width"
      actionHint={isAssessing ? messages.assessing : undefined}
      actions={
        <>
          {careButton({ action: 'release' })}
          <Button variant="default" onClick={() => setDialog('login')}>
            {messages.changeLogin}
          </Button>
          <Button variant="default" onClick={refresh} loading={isAssessing}>
            {messages.assessAgain}
          </Button>
          <Button
            variant="default"
            disabled={assessment === undefined}
            onClick={() =>
              assessment && saveText(`${assessment.cluster}-assessment.html`, 'text/html', assessmentPage(assessment, language))
            }
          >
            {messages.save}
          </Button>
          {careButton({ action: 'backup' }, !needsRenewal)}
          {careButton({ action: 'renew' }, needsRenewal)}
        </>
      }
    >
      <QueryResult query={stored} onRetry={reopen}>
        {({ name, backups }) => (
          <>
            <ProblemList problems={problems} />
            {problems.some(({ code, params }) => code === 'adopt.unfinished' && params['change'] === 'data') && (
              <div>{careButton({ action: 'undo-restore' })}</div>
            )}
            {problems.some(({ code }) => code === 'vault.locked') && (
              <Button onClick={() => setDialog('unlock')}>{messages.unlock}</Button>
            )}
            {assessment ? (
              <AssessmentView assessment={assessment}>
                <OperationsPanel
                  assessment={assessment}
                  careButton={(request, isDisabled) => careButton(request, false, isDisabled)}
                />
              </AssessmentView>
            ) : (
              isAssessing && <Loading />
            )}
            {backups.length > 0 && (
              <TablePanel title={messages.backups} headers={messages.backupsHead} rows={backups} limit={10}>
                {(backup) => (
                  <tr key={backup.name}>
                    <td>{formatDayAndTime(backup.at, language)}</td>
                    <td>{backup.kubernetes}</td>
                    <td>{formatByteSize(backup.size, language)}</td>
                    <td className="right">{careButton({ action: 'restore', backup: backup.name, cluster: name })}</td>
                  </tr>
                )}
              </TablePanel>
            )}
            <AdoptedHistory dir={dir} round={round} />
          </>
        )}
      </QueryResult>
      {dialog === 'unlock' && <UnlockDialog dir={dir} close={refresh} />}
      {dialog === 'login' && (
        <LoginDialog dir={dir} askDuring={askDuring} close={() => setDialog(undefined)} onChanged={refresh} />
      )}
      {typeof dialog === 'object' && (
        <CareDialog
          dir={dir}
          cluster={cluster?.name ?? ''}
          request={dialog}
          askDuring={askDuring}
          close={(outcome) => {
            if (outcome === 'cancelled') setDialog(undefined);
            else if (outcome === 'done' && dialog.action === 'release') goTo(welcomeRoute);
            else refresh();
          }}
        />
      )}
      {hostKeyDialog}
    </Screen>
  );
}

function LoginDialog(props: {
  readonly dir: string;
  readonly askDuring: AskDuring;
  readonly close: () => void;
  readonly onChanged: () => void;
}) {
  const messages = useMessages(adoptMessages);
  const { fields, isComplete, action } = useLoginForm(props.dir, props.askDuring, props.onChanged);
  return (
    <FormDialog
      title={messages.changeLogin.replace('…', '')}
      submitLabel={messages.assess}
      action={action}
      canSubmit={isComplete}
      close={props.close}
    >
      {fields}
    </FormDialog>
  );
}

/** The children follow the findings, before the long tables. */
function AssessmentView({ assessment, children }: { readonly assessment: Assessment; readonly children: ReactNode }) {
  const { summary, findings, ...others } = assessmentTables(assessment, useLanguage());
  const severities = new Map<readonly string[], string | undefined>(
    findings.rows.map((row, index) => [row, assessment.findings[index]?.severity]),
  );
  const table = ({ title, head, rows }: Table, limit: number) =>
    rows.length > 0 && (
      <TablePanel key={title} title={title} headers={head} rows={rows} limit={limit}>
        {(row, index) => (
          <tr key={index}>
            {row.map((cell, column) => {
              const severity = column === 0 ? severities.get(row) : undefined;
              return <td key={column}>{severity === undefined ? cell : <span className={chipOf(severity)}>{cell}</span>}</td>;
            })}
          </tr>
        )}
      </TablePanel>
    );
  const chips = [assessment.verdict, assessment.works, assessment.redundancy, assessment.reboot];
  return (
    <>
      <Panel title={summary.title}>
        <dl className="assessment-summary">
          {summary.rows.map(([term, value], index) => (
            <div key={term}>
              <dt className="quiet">{term}</dt>
              <dd>{chips[index] === undefined ? value : <span className={chipOf(chips[index])}>{value}</span>}</dd>
            </div>
          ))}
        </dl>
      </Panel>
      {table(findings, 50)}
      {children}
      {Object.values(others).map((other) => table(other, 10))}
    </>
  );
}
