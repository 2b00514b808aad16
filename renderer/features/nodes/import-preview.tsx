import { Checkbox } from '@mantine/core';
import { Fragment } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { assumptions, type Assumed } from '../../../shared/spec/import/assumed.ts';
import { clusterFields, type FoundSetting } from '../../../shared/spec/import/found.ts';
import { codeOfLeft, reasons, subjects, type SkippedItem } from '../../../shared/spec/import/left.ts';
import type { Imported } from '../../../shared/spec/import/rows.ts';
import type { ProblemText } from '../../../shared/problems/define.ts';
import { fileKinds } from '../../../shared/problems/file-kinds.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { shared } from '../../locales/shared.ts';
import { gridColumns } from './grid-model.ts';

/** The maximum number of problems shown. */
const mostProblems = 20;
const mostRows = 100;

/** A preview of an import: the kind of list, what will be imported, and what will not. */
export function ImportPreview({
  imported,
  withSettings,
  takeSettings,
}: {
  readonly imported: Imported;
  readonly withSettings: boolean;
  readonly takeSettings: (taken: boolean) => void;
}) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  const { kind, nodes, bastion, settings, assumed, left, problems } = imported;
  const isTaken = nodes.length + settings.length > 0 || bastion !== undefined;
  return (
    <>
      <Wrong problems={problems} />
      {(isTaken || left.length > 0) && (
        <div className="import-preview">
          <div className="stack">
            {kind !== undefined && isTaken && <p>{words.importKind(fileKinds[kind].name[language])}</p>}
            {nodes.length > 0 && <Nodes nodes={nodes} />}
            {assumed.length > 0 && <Assumptions assumed={assumed} />}
            {bastion && <p>{words.importBastion(bastion.address)}</p>}
            {settings.length > 0 && <Settings settings={settings} taken={withSettings} take={takeSettings} />}
          </div>
          {left.length > 0 && <NotTaken left={left} />}
        </div>
      )}
    </>
  );
}

/**
 * The problems of a list. Problems of the same kind are shown once, with all their positions; a single problem is shown in full.
 */
function Wrong({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const words = useWords(shared);
  const [first] = problems;
  if (first === undefined) return null;
  if (problems.length === 1) return <ProblemCard problem={first} severity="warning" />;
  const kinds = new Map<string, { readonly text: ProblemText; readonly places: Set<string> }>();
  for (const text of problems.slice(0, mostProblems).map((problem) => explainInWindow(problem, language))) {
    const kind = `${text.what} ${text.expected}`;
    const held = kinds.get(kind);
    if (held) held.places.add(text.found);
    else kinds.set(kind, { text, places: new Set([text.found]) });
  }
  return (
    <div className="problems">
      {[...kinds].map(([kind, { text, places }]) => (
        <section key={kind} className="problem warning">
          <h3>{text.what}</h3>
          <dl>
            <dt>{words.found}</dt>
            <dd>
              {[...places].map((place) => (
                <div key={place}>{place}</div>
              ))}
            </dd>
            <dt>{words.expected}</dt>
            <dd>{text.expected}</dd>
          </dl>
        </section>
      ))}
    </div>
  );
}

/** The rows as they will be in the table, with every column that has content. */
function Nodes({ nodes }: { readonly nodes: readonly NodeDraft[] }) {
  const words = useWords(nodesWords);
  const columns = gridColumns.filter((column, i) => i < 3 || nodes.some((node) => node[column] !== ''));
  const { shown, filter, more } = useLongList(nodes, { first: mostRows });
  return (
    <div className="found" tabIndex={0} role="region" aria-label={words.table}>
      {filter}
      <table className="plain">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {words.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((node) => (
            <tr key={node.key}>
              {columns.map((column) => (
                <td key={column}>{column === 'roles' ? words.roles[node.roles] : node[column]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}

/** The cluster's settings in the list. They are imported unless the user deselects them. */
function Settings({
  settings,
  taken,
  take,
}: {
  readonly settings: readonly FoundSetting[];
  readonly taken: boolean;
  readonly take: (taken: boolean) => void;
}) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  return (
    <section className="stack">
      <Checkbox label={words.importCluster} checked={taken} onChange={(event) => take(event.currentTarget.checked)} />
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

/** The roles and names that the list does not state. */
function Assumptions({ assumed }: { readonly assumed: readonly Assumed[] }) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  return (
    <section className="not-taken" tabIndex={0} aria-label={words.importAssumed}>
      <h3>{words.importAssumed}</h3>
      <dl>
        {assumed.map(({ why, nodes }) => (
          <Fragment key={why}>
            <dt>{assumptions[why][language]}</dt>
            <dd className="mono">{nodes.join(', ')}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}

/** What will not be imported, grouped by reason. */
function NotTaken({ left }: { readonly left: readonly SkippedItem[] }) {
  const words = useWords(nodesWords);
  const language = useLanguage();
  const whys = [...new Set(left.map(({ why }) => why))];
  return (
    <section className="not-taken" tabIndex={0} aria-label={words.importLeft}>
      <h3>{words.importLeft}</h3>
      <dl>
        {whys.map((why) => (
          <Fragment key={why}>
            <dt>{reasons[why][language]}</dt>
            {left
              .filter((one) => one.why === why)
              .map((one) => (
                <dd key={`${one.what} ${one.name}`} title={codeOfLeft(one)}>
                  {subjects[one.what][language]} <span className="mono">{one.name}</span>
                </dd>
              ))}
          </Fragment>
        ))}
      </dl>
    </section>
  );
}
