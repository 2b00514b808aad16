import { type EtcdMemberName, etcdPeerUrl } from '../../model/etcd-member.ts';
import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import { type EtcdClientPki, etcdctl } from './health-check.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * An entry in etcd's member list. It is changed through this host's own member, so `member` is on another host. A change that
 * would endanger the quorum waits.
 * - `unstarted`: a learner that has never run, for a host without data. A member that has run and lost its data is removed and
 *   added again.
 * - `listed`: it is in the list, whether it has run or not.
 * - `voter`: it is a voting member. A learner is promoted once it has caught up.
 * - `absent`: it is not in the list.
 */
export interface EtcdMemberResource {
  readonly kind: 'etcd-member';
  readonly member: EtcdMemberName;
  readonly wanted: 'unstarted' | 'listed' | 'voter' | 'absent';
  /** With `listed`: the member is not added, but changes its peer URL from this address. */
  readonly movedFrom?: string;
  readonly pki: EtcdClientPki;
  readonly timeoutSeconds: number;
}

export const etcdMember: ResourceKind<EtcdMemberResource> = {
  subject: ({ member }) => member.name,
  label: { en: 'etcd member', zh: 'etcd 成员' },
  format: ({ member, wanted }) => `etcd member ${member.name} ${wanted}`,
  action: { en: 'changes etcd membership', zh: '更改 etcd 成员' },
  undoHint: {
    en: 'To undo adding a member, run etcdctl member remove on another master. To undo a removal, join the member again.',
    zh: '对新加入的成员，在另一台 master 上执行 etcdctl member remove；已移除的成员需重新加入。',
  },
  chineseTerms: {
    member: '成员',
    absent: '不在列表中',
    listed: '在列表中',
    unstarted: '在列表中，未启动',
    learner: '学习成员',
    voter: '投票成员',
    'not known': '未知',
  },
  shell: ({ member, wanted, movedFrom, pki }) => {
    const memberCommand = `${etcdctl(pki)} member`;
    const url = etcdPeerUrl(member.address);
    const idAt = (peerUrl: string) => `$(${memberCommand} list | awk -F ', ' ${quoted(`$4 == "${peerUrl}" { print $1 }`)})`;
    if (movedFrom !== undefined) return `${memberCommand} update "${idAt(etcdPeerUrl(movedFrom))}" --peer-urls=${url}`;
    if (wanted === 'listed' || wanted === 'unstarted')
      return `${memberCommand} add ${commandLine([member.name, `--peer-urls=${url}`, '--learner'])}`;
    return `${memberCommand} ${wanted === 'voter' ? 'promote' : 'remove'} "${idAt(url)}"`;
  },
};
