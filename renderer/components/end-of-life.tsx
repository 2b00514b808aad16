import { useState } from 'react';
import { checkEndOfLife } from '../../shared/problems/end-of-life.ts';
import { ProblemCard } from './problem-card.tsx';

/** A warning if a Kubernetes version is out of upstream support. */
export function EndOfLife({ version }: { readonly version: string }) {
  const [now] = useState(() => new Date());
  const warning = checkEndOfLife(version, now);
  return warning && <ProblemCard problem={warning} severity="warning" />;
}
