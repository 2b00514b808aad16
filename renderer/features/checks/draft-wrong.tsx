import type { Place } from '../../../shared/spec/draft/place.ts';
import type { FieldProblem } from '../../../shared/spec/draft/spec.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import type { Language } from '../../../shared/model/language.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Prose } from '../../components/prose.tsx';
import { same } from '../../components/same.ts';
import { FieldLink } from '../../components/setting-link.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { steps } from '../../locales/steps.ts';
import { useDraft } from '../../store/use-cluster.tsx';
import { byCause } from './by-cause.ts';

/** Missing and invalid settings, with links to the fields; one line for the same fault in several fields. */
export function DraftWrong({ problems: allProblems }: { readonly problems: readonly FieldProblem[] }) {
  const problems = byCause(allProblems);
  const messages = useWords(steps);
  const language = useLanguage();
  const nodes = useDraft((draft) => draft.nodes);
  const nodeLabel = (key: string) => {
    const { name = '', address = '' } = nodes.find((node) => node.key === key) ?? {};
    return name === '' ? address : name;
  };
  const messageFor = (problem: Problem) => (isMissing(problem) ? messages.missing : describeProblem(problem, language));
  const lines = same(problems, ({ problem, places }) => [messageFor(problem), places.map(({ field }) => field)]);
  const { shown: visibleRows, filter, more: showMore } = useLongList(lines);
  return (
    <Panel title={messages.draftErrors(problems.length)} aside={filter} flush>
      <table className="plain">
        <tbody>
          {visibleRows.map((line, index) => (
            <tr key={index}>
              <td className="whole">
                {distinctPlaces(line).map((place) => (
                  <div key={`${place.field} ${place.node ?? ''}`}>
                    <FieldLink place={place} />
                    {place.node !== undefined && <span className="mono"> {nodeLabel(place.node)}</span>}
                  </div>
                ))}
              </td>
              <td className="rest">
                <Prose text={messageFor(line[0].problem)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </Panel>
  );
}

/** The distinct fields of a table row. */
const distinctPlaces = (line: readonly FieldProblem[]): readonly Place[] =>
  same(
    line.flatMap(({ places }) => places),
    ({ field, node }) => [field, node],
  ).map(([place]) => place);

/** An empty node list is reported like a missing field. */
const isMissing = ({ code, params }: Problem): boolean =>
  code === 'spec.missing' || (code === 'spec.value' && params['path'] === 'nodes');

/** Returns the expected format of an invalid value, or else the problem's title. */
function describeProblem(problem: Problem, language: Language): string {
  const { what, expected } = explainInWindow(problem, language);
  return problem.code === 'spec.value' ? expected : what;
}
