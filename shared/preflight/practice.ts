import { isPracticeBundle, isPracticeHost } from '../bundle/practice/practice.ts';
import { problem } from '../problems/problem.ts';
import { refusal, type Check } from './check.ts';

/** Practice (simulated) hosts need a practice bundle. Real hosts must not get a practice bundle, whose binaries are empty. */
export const practice: Check = {
  id: 'practice',
  name: { en: 'Practice bundle on real hosts', zh: '演练与真实主机' },
  run: ({ bundle, nodes, endpointHosts = [] }) => {
    const isPractice = isPracticeBundle(bundle);
    return [...nodes, ...endpointHosts]
      .filter((node) => isPracticeHost(node.facts) !== isPractice)
      .map((node) => refusal(problem('check.practice', { bundle: isPractice ? 'practice' : 'real' }, { host: node.name })));
  },
};
