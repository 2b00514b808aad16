import { type CaPhase, nextPhases } from '../../../shared/cluster/certificates/ca-change.ts';
import { findCertificatePurpose } from '../../../shared/cluster/certificates/purpose.ts';
import type { CertificateSummary } from '../../../shared/contract/handover.ts';
import { extendCaOperation, phaseTexts, rotateCaOperation } from '../../../shared/operations/ca-change/definition.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { QueryResult } from '../../components/states.tsx';
import { dictionary } from '../../locales/dictionary.ts';
import { formatDay } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { OperationButton } from '../console/operation-button.tsx';

const caMessages = dictionary({
  en: {
    title: 'Certificate authorities',
    lead: 'Extend the CAs if they expire soon or have expired; their keys do not change. Rotate the CAs after a key leak; old credentials then stop working.',
    validUntil: (day: string) => `The CAs are valid until ${day}.`,
    unfinished: 'The last CA change was interrupted. Run it again to resume.',
  },
  zh: {
    title: '证书颁发机构（CA）',
    lead: 'CA 即将或已经过期时请延期，密钥保持不变。密钥泄露时请轮换，旧凭据随之失效。',
    validUntil: (day) => `CA 有效期至 ${day}。`,
    unfinished: '上一次 CA 变更已中断。请再次执行以继续。',
  },
});

/** Extends or rotates the CAs, and shows the next phases of a rotation that has begun. */
export function CaPanel({ certificates }: { readonly certificates: readonly CertificateSummary[] }) {
  const messages = useMessages(caMessages);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [query, refetch] = useCall(dir, (engine, signal) => engine['certificates.caChange']({ dir }, signal));
  const [expiry] = certificates
    .filter(({ name }) => findCertificatePurpose(name)?.endsWith('-authority'))
    .map(({ notAfter }) => notAfter)
    .sort();
  const label = (phase: CaPhase, hasBegun: boolean): string => {
    if (phase === 'extend') return extendCaOperation.dialog[language].buttonLabel;
    return hasBegun ? `${phaseTexts[phase][language].action}…` : rotateCaOperation.dialog[language].buttonLabel;
  };
  return (
    <Panel title={messages.title}>
      <QueryResult query={query} onRetry={refetch}>
        {({ change }) => {
          const paused = change?.isPaused === true && change.phase !== 'extend' ? phaseTexts[change.phase][language] : undefined;
          return (
            <div className="stack">
              {change === undefined ? (
                <p>
                  {expiry !== undefined && messages.validUntil(formatDay(expiry, language))}{' '}
                  <span className="quiet">{messages.lead}</span>
                </p>
              ) : (
                <div className="banner warn" role="status">
                  {paused ? (
                    <span>
                      <strong>{paused.result}</strong>
                      <br />
                      {paused.next}
                    </span>
                  ) : (
                    messages.unfinished
                  )}
                </div>
              )}
              <div className="buttons">
                {nextPhases(change).map((phase, index) => (
                  <OperationButton
                    key={phase}
                    variant={change && index === 0 ? 'filled' : 'default'}
                    buildRequest={(requestedAt) =>
                      phase === 'extend'
                        ? { operation: 'extend-ca', requestedAt }
                        : { operation: 'rotate-ca', requestedAt, phase }
                    }
                  >
                    {label(phase, change !== undefined)}
                  </OperationButton>
                ))}
              </div>
            </div>
          );
        }}
      </QueryResult>
    </Panel>
  );
}
