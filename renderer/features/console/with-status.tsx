import type { ReactNode } from 'react';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { useIsOutdated, useLiveStatus } from '../../store/use-live-status.ts';

/** Renders content that needs the cluster's status, or else a loading indicator or the error. */
export function WithStatus({ children }: { readonly children: (status: ClusterStatus) => ReactNode }) {
  const messages = useMessages(statusPageMessages);
  const { snapshot, problems, refresh } = useLiveStatus();
  return (
    <>
      <ProblemList problems={problems} retry={refresh} />
      {snapshot === undefined ? problems.length === 0 && <Loading label={messages.loading} /> : <Outdated />}
      {snapshot !== undefined && children(snapshot.status)}
    </>
  );
}

function Outdated() {
  const messages = useMessages(statusPageMessages);
  return useIsOutdated() && <p className="banner warn">{messages.lastSeen}</p>;
}
