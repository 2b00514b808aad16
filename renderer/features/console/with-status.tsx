import type { ReactNode } from 'react';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { isOutdated, useLive } from '../../store/use-look.ts';

/** Content that needs the cluster's status; before that a loading message, or why there is none. */
export function WithStatus({ children }: { readonly children: (status: ClusterStatus) => ReactNode }) {
  const words = useWords(statusWords);
  const { seen, problems, again } = useLive();
  return (
    <>
      <ProblemList problems={problems} retry={again} />
      {seen === undefined ? problems.length === 0 && <Loading what={words.looking} /> : <Outdated />}
      {seen !== undefined && children(seen.status)}
    </>
  );
}

function Outdated() {
  const words = useWords(statusWords);
  return isOutdated(useLive(), useNow(true)) && <p className="banner warn">{words.lastSeen}</p>;
}
