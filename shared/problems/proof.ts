import { amissWords } from './amiss.ts';
import { kind, list } from './define.ts';
import { longerLimits } from './slow-hosts.ts';

/** Problems found by the tests of a finished cluster. */
export const proofProblems = {
  'proof.failed': kind<{ proof: string; amiss: readonly string[]; seconds: number }>({
    retry: true,
    en: (p) => ({
      what: `Verification failed: ${p.proof}`,
      found: `after ${p.seconds} s still wrong: ${list(p.amiss.map((one) => amissWords(one, 'en')))}`,
      expected: 'no problems',
      remedies: [
        {
          cli: 'Check the hosts named above (barque status)',
          window: 'Check the hosts named above on the page “Cluster status”',
        },
        { cli: 'Then run barque verify again; the deployment itself is kept', window: 'Then try again; finished steps are kept' },
        longerLimits.en,
      ],
    }),
    zh: (p) => ({
      what: `验证“${p.proof}”未通过`,
      found: `${p.seconds} 秒后仍异常：${list(
        p.amiss.map((one) => amissWords(one, 'zh')),
        '、',
      )}`,
      expected: '没有异常',
      remedies: [
        { cli: '查看所列主机的状态（barque status）', window: '在“集群状态”页面查看所列主机' },
        { cli: '然后再次运行 barque verify；没有任何内容被撤销', window: '然后重试；已完成的步骤会保留' },
        longerLimits.zh,
      ],
    }),
  }),
};
