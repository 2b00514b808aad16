import { useEffect, useState } from 'react';
import type { findProblemCauses } from '../../shared/problems/find-causes.ts';
import type { RecognisedCause } from '../../shared/causes/recognise.ts';
import type { Problem } from '../../shared/problems/problem.ts';

let cachedModule: { readonly findProblemCauses: typeof findProblemCauses } | undefined;

/** Returns the known causes of a problem. Their texts are large, so they are lazy-loaded when the first problem is shown. */
export function useCauses(problem: Problem): readonly RecognisedCause[] {
  const [causeModule, setCauseModule] = useState(cachedModule);
  useEffect(() => {
    if (causeModule !== undefined) return;
    import('../../shared/problems/find-causes.ts').then(
      (module) => setCauseModule((cachedModule = module)),
      // the server is unreachable, which is reported elsewhere; the problem is shown without a cause
      () => undefined,
    );
  }, [causeModule]);
  return causeModule?.findProblemCauses(problem) ?? [];
}
