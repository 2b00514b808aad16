import { type ReactNode, useContext } from 'react';
import type { RecognisedCause } from '../../shared/causes/recognise.ts';
import { selectMessages } from '../../shared/model/front-end-message.ts';
import { useLanguage } from '../locales/language.tsx';
import { Commands } from './copy-button.tsx';
import { Prose } from './prose.tsx';
import { RemedyContext } from './remedy-contexts.ts';

/** The known cause of a problem: its description, the matching log line, and the remedies. */
export function KnownCause({
  recognised: { cause, line, captures },
  renderName,
  host,
}: {
  readonly recognised: RecognisedCause;
  readonly host?: string | undefined;
  readonly renderName?: ((name: string) => ReactNode) | undefined;
}) {
  const { what, remedies } = cause.messages[useLanguage()](...captures);
  const Remedy = useContext(RemedyContext) ?? Prose;
  const uiRemedies = selectMessages('ui', remedies);
  const commands = cause.commands?.(...captures) ?? [];
  return (
    <div className="cause">
      <p>
        <strong>
          <Prose text={what} renderName={renderName} />
        </strong>
      </p>
      <p className="says">
        <span className="chip">{cause.source}</span> <mark>{line}</mark>
      </p>
      <ul>
        {uiRemedies.map((sentence) => (
          <li key={sentence}>
            <Remedy text={sentence} host={host} />
          </li>
        ))}
      </ul>
      {commands.length > 0 && <Commands lines={commands} />}
    </div>
  );
}
