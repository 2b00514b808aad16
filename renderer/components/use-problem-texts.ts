import { useEffect, useState } from 'react';
import type { explainForUi, isNotice } from '../../shared/problems/explain.ts';

interface ProblemTexts {
  readonly explainForUi: typeof explainForUi;
  readonly isNotice: typeof isNotice;
}

/** The fallback while the texts are loading, or if loading fails: a problem is shown by its code. */
const codesOnly: ProblemTexts = {
  explainForUi: ({ code }) => ({ what: code, found: '', expected: '', remedies: [] }),
  isNotice: () => true,
};
let loaded = codesOnly;

/** Lazy-loads the texts of all problems (Barque's errors and warnings), which are too large for the initial bundle. */
export function useProblemTexts(): ProblemTexts {
  const [texts, setTexts] = useState(loaded);
  useEffect(() => {
    if (texts !== codesOnly) return;
    import('../../shared/problems/explain.ts').then(
      (module) => setTexts((loaded = module)),
      () => undefined,
    );
  }, [texts]);
  return texts;
}
