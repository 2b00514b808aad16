import type { Newest } from '../../../shared/catalog/newest.ts';
import { surveyWords } from '../../../shared/reports/survey/words.ts';
import { EndOfLife } from '../../components/end-of-life.tsx';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { surveyText } from '../../locales/survey.ts';

/** More reasons are shown as a number. */
const maxReasons = 4;

/** The newest version for all hosts, and what prevents a newer one. */
export function NewestKubernetes({ newest: { version, next } }: { readonly newest: Newest }) {
  const messages = useWords(surveyText);
  const { limit } = surveyWords[useLanguage()];
  const limits = next?.limits ?? [];
  return (
    <Panel title={messages.kubernetes}>
      <div className="stack">
        <strong className="newest number">{version ?? messages.noVersion}</strong>
        {next === undefined ? (
          <p className="quiet">{messages.newest}</p>
        ) : (
          <div className="quiet">
            {version === undefined ? messages.noVersionLead(next.minor) : messages.notNewer(next.minor)}
            <ul className="reasons">
              {limits.slice(0, maxReasons).map((one) => (
                <li key={`${one.host} ${one.of}`}>{limit(one)}</li>
              ))}
              {limits.length > maxReasons && <li>{messages.more(limits.length - maxReasons)}</li>}
            </ul>
          </div>
        )}
        {version !== undefined && <EndOfLife version={version} />}
      </div>
    </Panel>
  );
}
