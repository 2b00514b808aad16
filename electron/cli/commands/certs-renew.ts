import { type LeafGroup, leafGroups } from '../../../shared/certificates/leaves.ts';
import type { Language } from '../../../shared/model/language.ts';
import type { Manner } from '../../../shared/planner/renew/renew.ts';
import { renew, type RenewalOrder, type RenewalOutline } from '../../engine/operations/renew/renew.ts';
import { type Arguments, wrongValue } from '../arguments.ts';
import type { Exit } from '../exit.ts';
import { openSession, type Session } from '../session.ts';
import type { Command, Invocation } from './command.ts';
import { runUnderLease } from './run-under-lease.ts';

interface Words {
  readonly what: (count: number, hosts: number) => string;
  readonly leaf: (where: string, subject: string, names: string) => string;
  readonly here: string;
  readonly goesOn: (begun: string) => string;
  readonly leftOut: (host: string) => string;
  readonly how: Readonly<Record<Manner, string>>;
  readonly begin: string;
  readonly nothing: string;
  readonly done: (dir: string) => string;
  readonly again: string;
}

const words: Readonly<Record<Language, Words>> = {
  en: {
    what: (count, hosts) => `${count} new certificates on ${hosts} nodes, signed by the cluster's own CAs:`,
    leaf: (where, subject, names) => `  ${where}: ${subject}${names === '' ? '' : `, for ${names}`}`,
    here: 'this workspace',
    goesOn: (begun) => `Continuing the renewal of ${begun}, whose certificates already exist.`,
    leftOut: (host) => `  ${host} was not reached and is skipped. When it is back, run: barque certs renew --node ${host}`,
    how: {
      'in-turns': 'One master after the other is taken out of service, restarts with the new certificates, and returns.',
      together:
        'The cluster accepts no credentials any more, so all masters get their certificates and restart at the same time.',
    },
    begin: 'Start?',
    nothing: 'There is nothing to renew.',
    done: (dir) =>
      `The certificates are renewed and in use. If it was selected, the administrator's kubeconfig in ${dir} is new too.`,
    again: 'Finished steps are kept. After removing the cause, continue with: barque certs renew',
  },
  zh: {
    what: (count, hosts) => `将更换 ${hosts} 个节点上的 ${count} 个证书，由集群现有的 CA 签发：`,
    leaf: (where, subject, names) => `  ${where}：${subject}${names === '' ? '' : `，用于 ${names}`}`,
    here: '本工作区',
    goesOn: (begun) => `继续 ${begun} 开始的续期：新证书已经生成。`,
    leftOut: (host) => `  ${host} 不可达，本次跳过。恢复后请执行：barque certs renew --node ${host}`,
    how: {
      'in-turns': '逐台 master 进行：先让出虚拟地址和 etcd 的 leader 身份，用新证书启动后再重新加入。',
      together: '集群已不接受任何凭据，因此所有 master 同时更换证书并重新启动。',
    },
    begin: '开始吗？',
    nothing: '没有需要更换的证书。',
    done: (dir) => `证书已续期并已启用。如果所选范围包含管理员的 kubeconfig，${dir} 中的文件也已更新。`,
    again: '已完成的步骤会保留。排除故障后继续：barque certs renew',
  },
};

/** `barque certs renew`: replaces leaf certificates, one master at a time; continues an interrupted renewal. */
export const certsRenew: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const groups = groupsOf(given);
  return renewFor(invocation, await openSession(given, console, false, signal), { groups, nodes: given.node, skipped: [] });
};

/** Renews the given groups of certificates on the given nodes (on all if none is given), without the skipped steps. */
export function renewFor(
  invocation: Invocation,
  session: Session,
  which: Pick<RenewalOrder, 'groups' | 'nodes' | 'skipped'>,
): Promise<Exit> {
  const { arguments: given, console, signal } = invocation;
  const say = words[console.language];
  return runUnderLease(
    invocation,
    session,
    (run, progress) => {
      const begin = async (outline: RenewalOutline) => {
        console.problems(outline.unreached);
        for (const line of summary(outline, say)) progress.note(line);
        if (outline.leaves.length === 0) return false;
        return given.yes || (console.interactive && (await console.confirm(say.begin, signal)));
      };
      return renew({ ...session, ...which, run }, { begin, event: progress.event }, signal);
    },
    ({ outcome }) => [outcome === 'success' ? say.done(session.workspace.exports) : say.again],
  );
}

/** Lists the certificates that will be signed, with every name in them. */
function summary({ leaves, begun, manner, unreached }: RenewalOutline, say: Words): string[] {
  if (leaves.length === 0) return [say.nothing];
  const hosts = new Set(leaves.flatMap((leaf) => (leaf.on === undefined ? [] : [leaf.on.host])));
  const lines = leaves.map(({ on, identity: { commonName, organizations, sans } }) => {
    const path = on === undefined ? '' : ` ${on.lies.as === 'pair' ? on.lies.certificate : on.lies.path}`;
    const subject = [...organizations.map((group) => `O=${group}`), `CN=${commonName}`].join(', ');
    return say.leaf(`${on?.host ?? say.here}${path}`, subject, [...sans.dns, ...sans.ip].join(' '));
  });
  const left = unreached.flatMap(({ host }) => (host === undefined ? [] : [say.leftOut(host)]));
  return [
    ...(begun === undefined ? [] : [say.goesOn(begun)]),
    say.what(leaves.length, hosts.size),
    ...lines,
    ...left,
    say.how[manner],
  ];
}

function groupsOf({ only = 'all' }: Arguments): readonly LeafGroup[] {
  if (only === 'all') return leafGroups;
  const chosen = only.split(',').map((word) => leafGroups.find((group) => group === word));
  const known = chosen.filter((group) => group !== undefined);
  if (known.length !== chosen.length) throw wrongValue(`--only ${only}`, [...leafGroups, 'all'].join(' | '));
  return known;
}
