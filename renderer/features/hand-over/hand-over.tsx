import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { CertificatesTable, FilesTable, NodesTable, ClusterOverview } from '../../components/hand-over-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { Screen } from '../../components/screen.tsx';
import { Answer, Blank } from '../../components/states.tsx';
import { Saved } from '../../components/saved.tsx';
import { after } from '../../locales/after.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { ConnectNow } from './connect-now.tsx';
import { ExportForm } from './export-form.tsx';
import { ReportPanel } from './report-panel.tsx';

/** What the operator takes away: the endpoint, the nodes, the certificates with their dates, the export, the documents. */
export function HandOver() {
  const words = useWords(after);
  const titles = useWords(shell).steps;
  const { dir, stands } = useCluster((state) => state.summary);
  const cluster = hashOf({ page: 'cluster', dir });
  if (!stands) return <NotYet />;
  return (
    <Screen
      title={titles['hand-over']}
      lead={words.lead}
      actions={
        <Button variant="default" component="a" href={cluster}>
          {words.finish}
        </Button>
      }
    >
      <Summary dir={dir} />
    </Screen>
  );
}

/** Shown if there is nothing to hand over yet; if a run is in progress, it appears when the run ends. */
function NotYet() {
  const words = useWords(after);
  const titles = useWords(shell).steps;
  const dir = useCluster((state) => state.summary.dir);
  return (
    <Screen title={titles['hand-over']}>
      <Blank title={words.notYet} lead={words.notYetLead}>
        <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
          {words.toDeploy}
        </Button>
      </Blank>
    </Screen>
  );
}

function Summary({ dir }: { readonly dir: string }) {
  const words = useWords(after);
  const language = useLanguage();
  const [summary, again] = useCall(`${dir} ${language}`, (engine, signal) =>
    engine['handOver.summary']({ dir, language }, signal),
  );
  return (
    <Answer of={summary} again={again}>
      {({ endpoint, kubernetes, nodes, certificates, files, owner, report }) => (
        <>
          <ClusterOverview
            facts={[
              [words.endpoint, endpoint],
              [words.kubernetes, kubernetes],
              [words.nodes, String(nodes.length)],
            ]}
          />
          <ConnectNow endpoint={endpoint} files={files} />
          <div className="halves">
            <ExportForm dir={dir} done={again} />
            <Document dir={dir} named={owner} done={again} />
          </div>
          <div className="halves">
            <NodesTable nodes={nodes} />
            <FilesTable files={files} />
          </div>
          <CertificatesTable certificates={certificates} />
          <ReportPanel report={report} />
        </>
      )}
    </Answer>
  );
}

function Document({ dir, named, done }: { readonly dir: string; readonly named: string; readonly done: () => void }) {
  const words = useWords(after);
  const language = useLanguage();
  const [path, setPath] = useState<string | undefined>(undefined);
  const [template, setTemplate] = useState<string | undefined>(undefined);
  const [owner, setOwner] = useState(named);
  const keep = useAction(async (engine, signal) => {
    if (owner.trim() === named) return;
    await engine['handOver.setOwner']({ dir, owner }, signal);
    done();
  });
  const make = useAction(async (engine, signal) => {
    // the click may come before the field's own saving has ended
    await engine['handOver.setOwner']({ dir, owner }, signal);
    const made = await engine['handOver.document']({ dir, language, ...(template !== undefined && { template }) }, signal);
    setPath(made.path);
    done();
  });
  const download = useAction(async (engine, signal) => {
    const { name, content } = await engine['documents.wordTemplate']({ which: 'delivery', language }, signal);
    saveBytes(name, [content]);
  });
  return (
    <Panel title={words.document}>
      <div className="stack">
        <p className="quiet">{words.documentLead}</p>
        <TextInput
          label={words.owner}
          description={words.ownerLead}
          maxLength={200}
          value={owner}
          onChange={(event) => setOwner(event.currentTarget.value)}
          onBlur={() => keep.run()}
        />
        {template !== undefined && (
          <p>
            {words.template} <code>{template}</code>
          </p>
        )}
        <ProblemList problems={[...keep.problems, ...make.problems, ...download.problems]} />
        {path !== undefined && <Saved path={path} />}
        <div className="buttons">
          <Button variant="default" loading={make.busy} onClick={() => make.run()}>
            {words.doDocument}
          </Button>
          <BrowseButton title={words.ownTemplate} wanted="file" choose={setTemplate} variant="default">
            {words.ownTemplate}
          </BrowseButton>
          <Button variant="default" loading={download.busy} onClick={() => download.run()}>
            {words.saveTemplate}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
