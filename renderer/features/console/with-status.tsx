import type { ReactNode } from 'react';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { isOutdated, useLive } from '../../store/use-look.ts';

/** Renders content that needs the cluster's status, or else a loading indicator or the error. */
export function WithStatus({ children }: { readonly children: (status: ClusterStatus) => ReactNode }) {
  const messages = useWords(statusWords);
  const { seen: snapshot, problems, again: refresh } = useLive();
  return (
    <>
      <ProblemList problems={problems} retry={refresh} />
      {snapshot === undefined ? problems.length === 0 && <Loading what={messages.loading} /> : <Outdated />}
      {snapshot !== undefined && children(snapshot.status)}
    </>
  );
}

function Outdated() {
  const messages = useWords(statusWords);
  return isOutdated(useLive(), useNow(true)) && <p className="banner warn">{messages.lastSeen}</p>;
}
