import { useEffect, useState } from 'react';
import type { explainForUi, isNotice } from '../../shared/problems/explain.ts';

interface ProblemTexts {
  readonly explainForUi: typeof explainForUi;
  readonly isNotice: typeof isNotice;
}

/** Until the texts have arrived, or if they never do, a problem is shown by its code. */
const codesOnly: ProblemTexts = {
  explainForUi: ({ code }) => ({ what: code, found: '', expected: '', remedies: [] }),
  isNotice: () => true,
};
let loaded = codesOnly;

/** The texts of all problems, for components of the first page. They are large, so they are fetched after it is drawn. */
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
