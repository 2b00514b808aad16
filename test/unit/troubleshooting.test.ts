import { expect, test } from 'vitest';
import { troubleshootingPage } from '../../build/troubleshooting.ts';
import { knownCauses } from '../../shared/causes/causes.ts';
import { problemCodes } from '../../shared/problems/problem.ts';

test.each(['en', 'zh'] as const)('the troubleshooting page explains every known cause and every problem (%s)', (language) => {
  const sections = troubleshootingPage(language).matchAll(/^### (.+)\n.{2,}\n\n- /gm);
  expect([...sections].map(([, id]) => id)).toEqual([...knownCauses.map(({ id }) => id), ...[...problemCodes].sort()]);
});
