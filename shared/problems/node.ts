import { kind } from './define.ts';
import { raiseTimeoutsRemedy } from './slow-hosts.ts';

/** The state of the run that holds a host's lease. */
const holderStates = {
  alive: 'is still connected',
  busy: 'has disconnected, but still has commands running',
  gone: 'disconnected',
};
const holderStatesZh = { alive: '仍在连接中', busy: '已断开，但其命令仍在运行', gone: '已断开' };
const describeHolder = <V>(labels: Readonly<Record<keyof typeof holderStates, V>>, key: string): V =>
  key === 'alive' || key === 'busy' ? labels[key] : labels.gone;

/** Problems reported by the node helper, the script through which Barque runs commands on a host. */
export const nodeProblems = {
  'node.not-root': kind<{ uid: string }>({
    retry: false,
    en: (p) => ({
      what: 'Barque’s helper script on the host is not running as root',
      found: `user id ${p.uid}`,
      expected: 'user id 0',
      remedies: ['Correct access.become in the spec: use none only if the SSH user is root, otherwise sudo or su'],
    }),
    zh: (p) => ({
      what: '主机上的助手程序没有以 root 身份运行',
      found: `用户 ID ${p.uid}`,
      expected: '用户 ID 0',
      remedies: ['更正配置中的 access.become：none 仅用于本身就是 root 的用户，否则使用 sudo 或 su'],
    }),
  }),
  // in these problems, `verb` is the node helper's subcommand
  'node.no-answer': kind<{ verb: string; seconds: number }>({
    retry: true,
    en: (p) => ({
      what: 'Timed out waiting for the host',
      found: `no response to "${p.verb}" for ${p.seconds} s`,
      expected: 'a response within the timeout',
      remedies: [
        'Check the host for a full or failing disk, low memory, or a service that hangs at startup',
        'Then resume the run: completed work is not repeated',
        raiseTimeoutsRemedy.en,
      ],
    }),
    zh: (p) => ({
      what: '主机未及时应答',
      found: `“${p.verb}”之后 ${p.seconds} 秒内无应答`,
      expected: '收到应答',
      remedies: [
        '检查主机：磁盘已满或故障、内存耗尽、服务启动时挂起',
        '然后继续运行：已完成的工作会被识别，不会重复执行',
        raiseTimeoutsRemedy.zh,
      ],
    }),
  }),
  'node.malformed': kind<{ verb: string }>({
    retry: true,
    en: (p) => ({
      what: 'The host returned an unexpected response',
      found: `the response to "${p.verb}" cannot be parsed`,
      expected: 'a response in the format of Barque’s helper script',
      remedies: [
        'Check that the host has standard tools (coreutils or busybox) and that no login script prints output',
        'Then resume the run',
      ],
    }),
    zh: (p) => ({
      what: '无法理解主机的应答',
      found: `对“${p.verb}”的应答`,
      expected: '节点助手程序的格式',
      remedies: ['检查主机上的工具是常规版本（coreutils 或 busybox），且登录脚本不输出任何文字', '然后继续运行'],
    }),
  }),
  'node.verb-failed': kind<{ verb: string; target: string; status: number }>({
    retry: true,
    en: (p) => ({
      what: 'An operation on the host failed',
      found: `"${p.verb}" exited with status ${p.status}: ${p.target}`,
      expected: 'exit status 0',
      remedies: ['Check the host’s output, fix the cause, and resume the run'],
    }),
    zh: (p) => ({
      what: '主机未能完成请求的操作',
      found: `“${p.verb}”以状态 ${p.status} 结束：${p.target}`,
      expected: '状态 0',
      remedies: ['查看主机的输出，在主机上排除故障，然后继续运行'],
    }),
  }),
  'node.renewing': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'This master is renewing its own certificates',
      found: 'barque-renewal.service is running, and may restart the control plane',
      expected: 'one change at a time on a host',
      remedies: [
        'Try again in a few minutes',
        'If the renewal does not finish, check its log on the host: `journalctl -u barque-renewal`. `systemctl stop barque-renewal` stops the renewal until the next night',
      ],
    }),
    zh: () => ({
      what: '这台 master 正在自动续期证书',
      found: 'barque-renewal.service 正在运行，可能会重启控制平面',
      expected: '一台主机上同一时间只能有一项变更',
      remedies: [
        '几分钟后重试',
        '如果一直不结束，请在主机上查看日志：`journalctl -u barque-renewal`。可用 `systemctl stop barque-renewal` 停止，续期会在次日夜间继续',
      ],
    }),
  }),
  // another run holds the host's lease
  'node.held': kind<{ who: string; run: string; life: string; session?: string }>({
    retry: true,
    en: ({ who: holder, run, life: holderState, session }) => ({
      what: 'This host is locked by another Barque run',
      found: `${holder} (run ${run}), who ${describeHolder(holderStates, holderState)}`,
      expected: 'one run at a time on a host',
      remedies: [
        'Wait for that run to finish',
        'Or stop that run on the machine where it was started, and retry',
        ...(holderState === 'alive' && session !== undefined
          ? [
              `If that run’s SSH connection was dropped, the host may not notice for two hours: terminate the session on the host with \`kill ${session}\``,
            ]
          : []),
      ],
    }),
    zh: ({ who: holder, run, life: holderState, session }) => ({
      what: '这台主机正被另一次 Barque 运行锁定',
      found: `${holder}（运行 ${run}），${describeHolder(holderStatesZh, holderState)}`,
      expected: '一台主机上同一时间只能有一次运行',
      remedies: [
        '等待该运行结束',
        '或在启动该运行的电脑上将其停止，然后重试',
        ...(holderState === 'alive' && session !== undefined
          ? [`如果该连接已经中断，主机可能两小时后才会发现：请在主机上用 \`kill ${session}\` 结束该会话`]
          : []),
      ],
    }),
  }),
};
