import type { NewestSupported } from '../../../shared/catalog/newest.ts';
import { surveyMessages } from '../../../shared/reports/survey/messages.ts';
import { EndOfLife } from '../../components/end-of-life.tsx';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { surveyPageMessages } from '../../locales/survey.ts';

/** The maximum number of reasons listed; the rest are only counted. */
const maxReasons = 4;

/** Shows the newest Kubernetes version that all hosts support, and what prevents a newer one. */
export function NewestKubernetes({ newest: { version, next } }: { readonly newest: NewestSupported }) {
  const messages = useMessages(surveyPageMessages);
  const { describeBlocker } = surveyMessages[useLanguage()];
  // `next` is the next newer minor version, with the host requirements that rule it out
  const blockers = next?.blockers ?? [];
  return (
    <Panel title={messages.kubernetes}>
      <div className="stack">
        <strong className="newest number">{version ?? messages.noVersion}</strong>
        {next === undefined ? (
          <p className="quiet">{messages.newest}</p>
        ) : (
          <div className="quiet">
            {version === undefined ? messages.noVersionLead(next.minor) : messages.unsupportedMinorLead(next.minor)}
            <ul className="reasons">
              {blockers.slice(0, maxReasons).map((one) => (
                <li key={`${one.host} ${one.requirement}`}>{describeBlocker(one)}</li>
              ))}
              {blockers.length > maxReasons && <li>{messages.more(blockers.length - maxReasons)}</li>}
            </ul>
          </div>
        )}
        {version !== undefined && <EndOfLife version={version} />}
      </div>
    </Panel>
  );
}
