import type { ReactNode } from 'react';
import type { Recognised } from '../../shared/causes/recognise.ts';
import { sentencesFor } from '../../shared/model/sentence.ts';
import { useLanguage } from '../locales/language.tsx';
import { Commands } from './copy-button.tsx';
import { Prose } from './prose.tsx';

/** The known cause of a problem: its description, the matching log line, and the remedies. */
export function KnownCause({
  recognised: { cause, line, named: captures },
  nameOf: renderName,
}: {
  readonly recognised: Recognised;
  readonly nameOf?: ((name: string) => ReactNode) | undefined;
}) {
  const { what, todo } = cause.words[useLanguage()](...captures);
  const commands = cause.commands?.(...captures) ?? [];
  return (
    <div className="cause">
      <p>
        <strong>
          <Prose text={what} nameOf={renderName} />
        </strong>
      </p>
      <p className="says">
        <span className="chip">{cause.of}</span> <mark>{line}</mark>
      </p>
      <ul>
        {sentencesFor('window', todo).map((sentence) => (
          <li key={sentence}>
            <Prose text={sentence} nameOf={renderName} />
          </li>
        ))}
      </ul>
      {commands.length > 0 && <Commands lines={commands} />}
    </div>
  );
}
