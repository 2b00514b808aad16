import { Button, TextInput } from '@mantine/core';
import { useRef, useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { FilesTable, ClusterOverview } from '../../components/handover-tables.tsx';
import { JumpButton, JumpTarget } from '../../components/jump-button.tsx';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { QueryResult, EmptyState } from '../../components/states.tsx';
import { SavedPath } from '../../components/saved-path.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { shellMessages } from '../../locales/shell.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { ConnectNow } from './connect-now.tsx';
import { ExportForm } from './export-form.tsx';
import { ReportPanel } from './report-panel.tsx';
import { saveExportByPath } from '../../components/use-save-export.ts';
import type { Project } from '../../../shared/contract/handover.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useEngine } from '../../api/engine.tsx';
import { toProblems } from '../../api/to-problems.ts';
import { localUtcOffset } from '../../locales/format.ts';

/** The handover page: the kubeconfig and the report, then the export, the documents and the files. */
export function HandOver() {
  const messages = useMessages(handoverMessages);
  const titles = useMessages(shellMessages).steps;
  const { dir, stands: isDeployed } = useCluster((state) => state.summary);
  const overviewHref = routeToHash({ page: 'cluster', dir });
  if (!isDeployed) return <NotDeployedYet />;
  return (
    <Screen
      title={titles['hand-over']}
      lead={messages.lead}
      headerExtra={<JumpButton to="documents">{messages.toDocuments}</JumpButton>}
      actions={
        <Button variant="default" component="a" href={overviewHref}>
          {messages.finish}
        </Button>
      }
    >
      <Summary dir={dir} />
    </Screen>
  );
}

/** Shown until the cluster is deployed. If a deployment is running, the handover page replaces this when it succeeds. */
function NotDeployedYet() {
  const messages = useMessages(handoverMessages);
  const titles = useMessages(shellMessages).steps;
  const dir = useCluster((state) => state.summary.dir);
  return (
    <Screen title={titles['hand-over']}>
      <EmptyState title={messages.notYet} lead={messages.notYetLead}>
        <Button component="a" href={routeToHash({ page: 'cluster', dir, step: 'deploy' })}>
          {messages.toDeploy}
        </Button>
      </EmptyState>
    </Screen>
  );
}

function Summary({ dir }: { readonly dir: string }) {
  const messages = useMessages(handoverMessages);
  // the kubeconfig must not wait for the report, which is slow if hosts are unreachable
  const [summary, refetch] = useCall(dir, (engine, signal) => engine['handOver.summary']({ dir, withoutReport: true }, signal));
  return (
    <QueryResult query={summary} onRetry={refetch}>
      {({ endpoint, kubernetes, nodes, files, owner, project }) => (
        <>
          <ClusterOverview
            facts={[
              [messages.endpoint, endpoint],
              [messages.kubernetes, kubernetes],
              [messages.nodes, String(nodes.length)],
            ]}
          />
          <ConnectNow endpoint={endpoint} files={files} />
          <ReportPanel cacheKey={JSON.stringify([owner, project])} onWritten={refetch} />
          <JumpTarget id="documents" className="halves">
            <ExportForm dir={dir} onExported={refetch} />
            <DeliveryDocument dir={dir} savedOwner={owner} savedProject={project} onSaved={refetch} />
          </JumpTarget>
          <FilesTable files={files} />
        </>
      )}
    </QueryResult>
  );
}

function DeliveryDocument({
  dir,
  savedOwner,
  savedProject,
  onSaved,
}: {
  readonly dir: string;
  readonly savedOwner: string;
  readonly savedProject: Project;
  readonly onSaved: () => void;
}) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const [path, setPath] = useState<string | undefined>(undefined);
  const [template, setTemplate] = useState<string | undefined>(undefined);
  const [owner, setOwner] = useState(savedOwner);
  const [project, setProject] = useState(savedProject);
  // each field is saved on blur, queued behind any save in progress
  const engine = useEngine();
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const saving = useRef<Promise<unknown>>(Promise.resolve());
  const save = (): Promise<unknown> => {
    const { signal } = new AbortController();
    const write = async () => {
      await engine['handOver.setProject']({ dir, ...project }, signal);
      await engine['handOver.setOwner']({ dir, owner }, signal);
    };
    return (saving.current = saving.current.then(write, write));
  };
  const handleBlur = () => void save().then(onSaved, (error: unknown) => setProblems(toProblems(error)));
  const createDocument = useAction(async (_, signal) => {
    await save();
    const result = await engine['handOver.document'](
      { dir, language, utcOffset: localUtcOffset(), ...(template !== undefined && { template }) },
      signal,
    );
    setPath(result.path);
    await saveExportByPath(engine, dir, result.path, signal);
    onSaved();
  });
  const download = useAction(async (_, signal) => {
    const { name, content } = await engine['documents.wordTemplate']({ which: 'delivery', language }, signal);
    saveBytes(name, [content]);
  });
  return (
    <Panel title={messages.document}>
      <div className="stack">
        <p className="quiet">{messages.documentLead}</p>
        <div className="host-fields">
          {(['customer', 'project'] as const).map((key) => (
            <TextInput
              key={key}
              label={messages[key]}
              maxLength={200}
              value={project[key]}
              onChange={({ currentTarget: { value } }) => setProject({ ...project, [key]: value })}
              onBlur={handleBlur}
            />
          ))}
        </div>
        <TextInput
          label={messages.owner}
          description={messages.ownerLead}
          maxLength={200}
          value={owner}
          onChange={(event) => setOwner(event.currentTarget.value)}
          onBlur={handleBlur}
        />
        {template !== undefined && (
          <p>
            {messages.template} <code>{template}</code>
          </p>
        )}
        <ProblemList problems={[...problems, ...createDocument.problems, ...download.problems]} />
        {path !== undefined && <SavedPath path={path} />}
        <div className="buttons">
          <Button variant="default" loading={createDocument.busy} onClick={() => createDocument.run()}>
            {messages.createDocument}
          </Button>
          <BrowseButton title={messages.ownTemplate} target="file" onSelect={setTemplate} variant="default">
            {messages.ownTemplate}
          </BrowseButton>
          <Button variant="default" loading={download.busy} onClick={() => download.run()}>
            {messages.saveTemplate}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
