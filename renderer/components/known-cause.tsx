import type { ReactNode } from 'react';
import type { Recognised } from '../../shared/causes/recognise.ts';
import { sentencesFor } from '../../shared/model/sentence.ts';
import { useLanguage } from '../locales/language.tsx';
import { Commands } from './copy-button.tsx';
import { Prose } from './prose.tsx';

/** The known cause of a problem: what it is, the line that contains it, and what to do. */
export function KnownCause({
  recognised: { cause, line, named },
  nameOf,
}: {
  readonly recognised: Recognised;
  readonly nameOf?: ((name: string) => ReactNode) | undefined;
}) {
  const { what, todo } = cause.words[useLanguage()](...named);
  const commands = cause.commands?.(...named) ?? [];
  return (
    <div className="cause">
      <p>
        <strong>
          <Prose text={what} nameOf={nameOf} />
        </strong>
      </p>
      <p className="says">
        <span className="chip">{cause.of}</span> <mark>{line}</mark>
      </p>
      <ul>
        {sentencesFor('window', todo).map((one) => (
          <li key={one}>
            <Prose text={one} nameOf={nameOf} />
          </li>
        ))}
      </ul>
      {commands.length > 0 && <Commands lines={commands} />}
    </div>
  );
}
