import { useEffect, useState } from 'react';
import type { causesOf } from '../../shared/problems/cause-of.ts';
import type { Recognised } from '../../shared/causes/recognise.ts';
import type { Problem } from '../../shared/problems/problem.ts';

let cachedModule: { readonly causesOf: typeof causesOf } | undefined;

/** Returns the known causes of a problem. Their texts are large, so they are lazy-loaded when the first problem is shown. */
export function useCauses(problem: Problem): readonly Recognised[] {
  const [causeModule, setCauseModule] = useState(cachedModule);
  useEffect(() => {
    if (causeModule !== undefined) return;
    import('../../shared/problems/cause-of.ts').then(
      (module) => setCauseModule((cachedModule = module)),
      // the server is gone, which has a notice of its own; the problem is shown without a cause
      () => undefined,
    );
  }, [causeModule]);
  return causeModule?.causesOf(problem) ?? [];
}
