import { Checkbox } from '@mantine/core';
import { Fragment } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { assumptions, type Assumed } from '../../../shared/spec/import/assumptions.ts';
import { clusterFields, type ImportedSetting } from '../../../shared/spec/import/found.ts';
import { skippedItemCode, reasons, skippedKinds, type SkippedItem } from '../../../shared/spec/import/skipped.ts';
import type { ImportedHostList } from '../../../shared/spec/import/rows.ts';
import type { ProblemText } from '../../../shared/problems/define.ts';
import { fileKinds } from '../../../shared/problems/file-kinds.ts';
import { explainForUi, type Problem } from '../../../shared/problems/problem.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { commonMessages } from '../../locales/shared.ts';
import { gridColumns } from './grid-model.ts';
import { formatRoles } from '../../../shared/spec/draft/row-roles.ts';

/** The maximum number of problems shown. */
const maxProblems = 20;
const maxRows = 100;

/** A preview of a host list import: the file's format, what will be imported, and what will not. */
export function ImportPreview({
  imported,
  withSettings,
  onWithSettingsChange,
}: {
  readonly imported: ImportedHostList;
  readonly withSettings: boolean;
  readonly onWithSettingsChange: (checked: boolean) => void;
}) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const { kind, nodes, bastion, settings, assumed, skipped, problems } = imported;
  const hasContent = nodes.length + settings.length > 0 || bastion !== undefined;
  return (
    <>
      <ImportProblems problems={problems} />
      {(hasContent || skipped.length > 0) && (
        <div className="import-preview">
          <div className="stack">
            {kind !== undefined && hasContent && <p>{messages.importKind(fileKinds[kind].name[language])}</p>}
            {nodes.length > 0 && <Nodes nodes={nodes} />}
            {assumed.length > 0 && <Assumptions assumed={assumed} />}
            {bastion && <p>{messages.importBastion(bastion.address)}</p>}
            {settings.length > 0 && <Settings settings={settings} isIncluded={withSettings} onChange={onWithSettingsChange} />}
          </div>
          {skipped.length > 0 && <SkippedItems skipped={skipped} />}
        </div>
      )}
    </>
  );
}

/**
 * The problems in the imported file. Those of the same kind are shown once, with all their positions; a single one in full.
 */
function ImportProblems({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const messages = useMessages(commonMessages);
  const [first] = problems;
  if (first === undefined) return null;
  if (problems.length === 1) return <ProblemCard problem={first} severity="warning" />;
  const kinds = new Map<string, { readonly text: ProblemText; readonly positions: Set<string> }>();
  for (const text of problems.slice(0, maxProblems).map((problem) => explainForUi(problem, language))) {
    const kind = `${text.what} ${text.expected}`;
    const existing = kinds.get(kind);
    if (existing) existing.positions.add(text.found);
    else kinds.set(kind, { text, positions: new Set([text.found]) });
  }
  return (
    <div className="problems">
      {[...kinds].map(([kind, { text, positions }]) => (
        <section key={kind} className="problem warning">
          <h3>{text.what}</h3>
          <dl>
            <dt>{messages.found}</dt>
            <dd>
              {[...positions].map((position) => (
                <div key={position}>{position}</div>
              ))}
            </dd>
            <dt>{messages.expected}</dt>
            <dd>{text.expected}</dd>
          </dl>
        </section>
      ))}
    </div>
  );
}

/** The rows as they will be in the table, with every column that has content. */
function Nodes({ nodes }: { readonly nodes: readonly NodeDraft[] }) {
  const messages = useMessages(nodesMessages);
  const columns = gridColumns.filter((column, i) => i < 3 || nodes.some((node) => node[column] !== ''));
  const { visibleRows, filter, showMore } = useLongList(nodes, { limit: maxRows });
  return (
    <div className="found" tabIndex={0} role="region" aria-label={messages.table}>
      {filter}
      <table className="plain">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {messages.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((node) => (
            <tr key={node.key}>
              {columns.map((column) => (
                <td key={column}>{column === 'roles' ? formatRoles(node.roles) : node[column]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </div>
  );
}

/** The cluster settings found in the file. They are imported unless the user deselects them. */
function Settings({
  settings,
  isIncluded,
  onChange,
}: {
  readonly settings: readonly ImportedSetting[];
  readonly isIncluded: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  return (
    <section className="stack">
      <Checkbox label={messages.importCluster} checked={isIncluded} onChange={(event) => onChange(event.currentTarget.checked)} />
      <dl className="found-settings">
        {settings.map(({ field, value, from }) => (
          <Fragment key={field}>
            <dt title={from}>{clusterFields[field][language]}</dt>
            <dd className="mono">{value}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}

/** The roles and names that were assumed because the file does not state them. */
function Assumptions({ assumed }: { readonly assumed: readonly Assumed[] }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  return (
    <section className="not-taken" tabIndex={0} aria-label={messages.importAssumed}>
      <h3>{messages.importAssumed}</h3>
      <dl>
        {assumed.map(({ why: reason, nodes }) => (
          <Fragment key={reason}>
            <dt>{assumptions[reason][language]}</dt>
            <dd className="mono">{nodes.join(', ')}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}

/** What will not be imported, grouped by reason. */
function SkippedItems({ skipped }: { readonly skipped: readonly SkippedItem[] }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const skipReasons = [...new Set(skipped.map(({ why: reason }) => reason))];
  return (
    <section className="not-taken" tabIndex={0} aria-label={messages.importSkipped}>
      <h3>{messages.importSkipped}</h3>
      <dl>
        {skipReasons.map((reason) => (
          <Fragment key={reason}>
            <dt>{reasons[reason][language]}</dt>
            {skipped
              .filter((item) => item.why === reason)
              .map((item) => (
                <dd key={`${item.what} ${item.name}`} title={skippedItemCode(item)}>
                  {skippedKinds[item.what][language]} <span className="mono">{item.name}</span>
                </dd>
              ))}
          </Fragment>
        ))}
      </dl>
    </section>
  );
}
