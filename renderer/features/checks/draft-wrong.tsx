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
export function DraftWrong({ problems: all }: { readonly problems: readonly FieldProblem[] }) {
  const problems = byCause(all);
  const words = useWords(steps);
  const language = useLanguage();
  const nodes = useDraft((draft) => draft.nodes);
  const nameOf = (key: string) => {
    const { name = '', address = '' } = nodes.find((node) => node.key === key) ?? {};
    return name === '' ? address : name;
  };
  const textOf = (problem: Problem) => (isMissing(problem) ? words.missing : saidOf(problem, language));
  const lines = same(problems, ({ problem, places }) => [textOf(problem), places.map(({ field }) => field)]);
  const { shown, filter, more } = useLongList(lines);
  return (
    <Panel title={words.draftWrong(problems.length)} aside={filter} flush>
      <table className="plain">
        <tbody>
          {shown.map((line, index) => (
            <tr key={index}>
              <td className="whole">
                {placesOf(line).map((place) => (
                  <div key={`${place.field} ${place.node ?? ''}`}>
                    <FieldLink place={place} />
                    {place.node !== undefined && <span className="mono"> {nameOf(place.node)}</span>}
                  </div>
                ))}
              </td>
              <td className="rest">
                <Prose text={textOf(line[0].problem)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </Panel>
  );
}

/** The fields of a line, each once. */
const placesOf = (line: readonly FieldProblem[]): readonly Place[] =>
  same(
    line.flatMap(({ places }) => places),
    ({ field, node }) => [field, node],
  ).map(([place]) => place);

/** For a list that must not be empty, the text for a field is used. */
const isMissing = ({ code, params }: Problem): boolean =>
  code === 'spec.missing' || (code === 'spec.value' && params['path'] === 'nodes');

/** The expected format, or else what is wrong with the field. */
function saidOf(problem: Problem, language: Language): string {
  const { what, expected } = explainInWindow(problem, language);
  return problem.code === 'spec.value' ? expected : what;
}
