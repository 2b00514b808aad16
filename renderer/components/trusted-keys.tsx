import { CloseButton } from '@mantine/core';
import { useAction } from '../api/use-action.ts';
import { useCall } from '../api/use-call.ts';
import { useMessages } from '../locales/language.tsx';
import { trustMessages } from '../locales/trust.ts';
import { BrowseButton } from './path-picker.tsx';
import { ProblemList } from './problem-card.tsx';
import { QueryResult, EmptyState } from './states.tsx';

/** Lists the signing keys that this machine trusts. Keys can be added from a file, and removed. */
export function TrustedKeys({ onChanged = () => undefined }: { readonly onChanged?: () => void }) {
  const messages = useMessages(trustMessages);
  const [keys, refetch] = useCall('keys', (engine, signal) => engine['keys.list']({}, signal));
  const trustKey = useAction(async (engine, signal, path: string) => {
    await engine['keys.trust']({ path }, signal);
    refetch();
    onChanged();
  });
  const distrustKey = useAction(async (engine, signal, key: string) => {
    await engine['keys.distrust']({ key }, signal);
    refetch();
    onChanged();
  });
  const addButton = (
    <BrowseButton title={messages.choose} target="file" onSelect={trustKey.run} size="compact-sm" loading={trustKey.busy}>
      {messages.add}
    </BrowseButton>
  );
  return (
    <div className="stack">
      <QueryResult query={keys} onRetry={refetch}>
        {({ file, keys: trustedKeys }) =>
          trustedKeys.length === 0 ? (
            <EmptyState title={messages.none} lead={messages.noneLead}>
              {addButton}
            </EmptyState>
          ) : (
            <div className="stack">
              <p className="quiet">{messages.keysLead(file)}</p>
              <ul className="chips">
                {trustedKeys.map((key) => (
                  <li key={key} className="chip">
                    <span className="mono long">{key}</span>
                    <CloseButton size="xs" aria-label={messages.remove(key)} onClick={() => distrustKey.run(key)} />
                  </li>
                ))}
              </ul>
              <div>{addButton}</div>
            </div>
          )
        }
      </QueryResult>
      <ProblemList problems={[...trustKey.problems, ...distrustKey.problems]} />
    </div>
  );
}
