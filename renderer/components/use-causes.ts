import { useEffect, useState } from 'react';
import type { causesOf } from '../../shared/problems/cause-of.ts';
import type { Recognised } from '../../shared/causes/recognise.ts';
import type { Problem } from '../../shared/problems/problem.ts';

let loaded: { readonly causesOf: typeof causesOf } | undefined;

/** The known causes of a problem. Their texts are large, so they are loaded with the first problem that is shown, not with the first page. */
export function useCauses(problem: Problem): readonly Recognised[] {
  const [explain, setExplain] = useState(loaded);
  useEffect(() => {
    if (explain !== undefined) return;
    import('../../shared/problems/cause-of.ts').then(
      (module) => setExplain((loaded = module)),
      // the server is gone, which has a notice of its own; the problem is shown without a cause
      () => undefined,
    );
  }, [explain]);
  return explain?.causesOf(problem) ?? [];
}
