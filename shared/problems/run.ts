import { kind } from './define.ts';
import { describeReason } from './failure-reasons.ts';

/** Problems with running a plan and writing its journal. A remedy may differ between the CLI and the UI. */
export const runProblems = {
  // `unknown-need`: a step depends on a step that is not in the plan
  'run.plan-broken': kind<{ step: string; reason: 'cycle' | 'unknown-need' | 'duplicate'; others: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The plan’s steps have invalid dependencies',
      found: {
        cycle: `the steps ${p.others.join(' → ')} form a dependency cycle`,
        'unknown-need': `step ${p.step} depends on ${p.others.join(', ')}, which is not in the plan`,
        duplicate: `two steps are named ${p.step}`,
      }[p.reason],
      expected: 'unique step names, and dependencies within the plan that form no cycle',
      remedies: [
        {
          cli: 'This is a bug in Barque: please report it together with the output of `barque plan --json`',
          ui: 'This is a bug in Barque: please report it with a support bundle',
        },
      ],
    }),
    zh: (p) => ({
      what: '该计划无法按任何顺序执行',
      found: {
        cycle: `步骤 ${p.others.join(' → ')} 互相等待`,
        'unknown-need': `步骤 ${p.step} 依赖计划中不存在的 ${p.others.join('、')}`,
        duplicate: `有两个步骤同名：${p.step}`,
      }[p.reason],
      expected: '步骤名称互不相同，只依赖同一计划内的步骤，且没有循环依赖',
      remedies: [
        {
          cli: '这是 Barque 的缺陷：请附上 `barque plan --json` 的输出进行反馈',
          ui: '这是 Barque 的缺陷：请附上支持包进行反馈',
        },
      ],
    }),
  }),
  'run.cleanup-failed': kind<{ step: string }>({
    retry: true,
    en: (p) => ({
      what: 'The run stopped, and cleanup failed on a host',
      found: `the step ${p.step} did not finish`,
      expected: 'no temporary files or settings left on the hosts',
      remedies: [
        {
          cli: 'Check that the host is reachable and fix the error of that step, then run: barque resume',
          ui: 'Check that the host is reachable and fix the error of that step, then resume the run',
        },
      ],
    }),
    zh: (p) => ({
      what: '运行已停止，但未能在主机上完成清理',
      found: `步骤 ${p.step} 未完成`,
      expected: '运行停止后，主机上不留下临时内容',
      remedies: [
        {
          cli: '确认该主机可以连接，排除该步骤的错误后继续：barque resume',
          ui: '确认该主机可以连接，排除该步骤的错误后继续运行',
        },
      ],
    }),
  }),
  'run.window-over': kind<{ steps: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The maintenance window has ended: the run stopped before an irreversible step',
      found: `not started: ${p.steps.join(', ')}`,
      expected: 'irreversible steps to start within the maintenance window',
      remedies: [
        {
          cli: 'Continue in the next maintenance window: barque resume',
          ui: 'Resume the run in the next maintenance window',
        },
      ],
    }),
    zh: (p) => ({
      what: '变更窗口已结束：运行在不可撤销的步骤之前停止',
      found: `尚未开始：${p.steps.join('、')}`,
      expected: '此类步骤在变更窗口内开始',
      remedies: [{ cli: '在下一个变更窗口继续：barque resume', ui: '在下一个变更窗口继续此次运行' }],
    }),
  }),
  // `barque verify` found steps that still have changes to apply
  'run.not-finished': kind<{ steps: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The hosts do not match the spec and the bundle',
      found: `steps with pending changes: ${p.steps.join(', ')}`,
      expected: 'a fully deployed cluster with no pending changes',
      remedies: [
        { cli: 'See the diff: barque plan', ui: 'See the diff on the “Review changes” page' },
        { cli: 'Apply the changes: barque apply, or barque resume', ui: 'Apply the changes from the “Review changes” page' },
      ],
    }),
    zh: (p) => ({
      what: '主机的现状与配置和离线包不一致',
      found: `需要更改的步骤：${p.steps.join('、')}`,
      expected: '已建成的集群，无需更改',
      remedies: [
        { cli: '查看差异：barque plan', ui: '在“预览变更”页面查看差异' },
        { cli: '使其一致：barque apply 或 barque resume', ui: '在该页面进行部署' },
      ],
    }),
  }),
  'run.cannot-skip': kind<{ step: string; reason: 'unknown' | 'needed' | 'not-failed'; may: readonly string[] }>({
    retry: false,
    en: ({ step, reason, may: skippable }) => ({
      what: 'This step cannot be skipped',
      found: {
        unknown: `the latest run has no step ${step}`,
        needed: `skipping ${step} would break the cluster or cause data loss`,
        'not-failed': `${step} has not failed`,
      }[reason],
      expected: skippable.length > 0 ? `one of: ${skippable.join(', ')}` : 'an optional step that has failed',
      remedies: ['Fix the step’s error, then resume: completed work is not repeated'],
    }),
    zh: ({ step, reason, may: skippable }) => ({
      what: '此步骤不能跳过',
      found: {
        unknown: `最近一次运行中没有步骤 ${step}`,
        needed: `${step}：没有它集群无法工作，或会丢失数据`,
        'not-failed': `${step} 并没有失败`,
      }[reason],
      expected: skippable.length > 0 ? `以下之一：${skippable.join('、')}` : '已失败、且没有它集群也能建成的步骤',
      remedies: ['按其问题说明排除故障后继续：已完成的工作不会重做'],
    }),
  }),
  'run.step-crashed': kind<{ step: string; reason: string }>({
    retry: true,
    en: (p) => ({
      what: 'Unexpected error in a step',
      found: `${p.step}: ${describeReason(p.reason, 'en')}`,
      expected: 'the step to succeed, or to fail with a known error',
      remedies: [
        { cli: 'Run `barque resume`: completed work is not repeated', ui: 'Resume the run: completed work is not repeated' },
        'Report the error, and attach the run’s journal',
      ],
    }),
    zh: (p) => ({
      what: '某个步骤发生意外错误',
      found: `${p.step}：${describeReason(p.reason, 'zh')}`,
      expected: '步骤成功，或给出明确的问题',
      remedies: [
        { cli: '运行 `barque resume`：已完成的工作不会重做', ui: '继续运行：已完成的工作不会重做' },
        '请附上本次运行的日志进行反馈',
      ],
    }),
  }),
  'run.journal-broken': kind<{ path: string; line: number; reason: string }>({
    retry: false,
    en: (p) => ({
      what: 'A run’s journal cannot be read',
      found: `${p.path}, line ${p.line}: ${describeReason(p.reason, 'en')}`,
      expected: 'one JSON event per line',
      remedies: [
        'If a newer version of Barque wrote the journal, read it with that version',
        {
          cli: 'The cluster is not affected, and `barque resume` still works: it reads the state of the hosts, not the journal',
          ui: 'The cluster is not affected, and the run can still be resumed: resuming reads the state of the hosts, not the journal',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法读取运行日志',
      found: `${p.path} 第 ${p.line} 行：${describeReason(p.reason, 'zh')}`,
      expected: '每行一个运行事件',
      remedies: [
        '如果是更新版本的 Barque 写入的，请用该版本读取',
        {
          cli: '集群不受影响：日志只是历史，`barque resume` 以主机实际状态为准',
          ui: '集群不受影响，仍可继续运行：以主机实际状态为准，而不是日志',
        },
      ],
    }),
  }),
  'run.journal-unwritable': kind<{ path: string; reason: string }>({
    retry: true,
    en: (p) => ({
      what: 'The run stopped because its journal cannot be written',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: 'a writable workspace on a disk with free space',
      remedies: [
        {
          cli: 'Free up space or correct the permissions, then run `barque resume`',
          ui: 'Free up space or correct the permissions, then resume the run',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法写入运行日志，运行已停止',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: '工作区所在磁盘有剩余空间，且当前用户可写',
      remedies: [{ cli: '释放磁盘空间或修正权限，然后运行 `barque resume`', ui: '释放磁盘空间或修正权限，然后继续运行' }],
    }),
  }),
};
