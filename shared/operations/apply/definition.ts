import { z } from 'zod';
import { hasJoiningControlPlaneNode, isHalfChanged } from '../../cluster/record.ts';
import type { LocalizedText } from '../../model/language.ts';
import { bundleFields } from '../bundle-fields.ts';
import { engineOperation } from '../operation.ts';
import { applyImpact } from './impact.ts';
import { localCommandLine } from '../../model/text/shell-quoting.ts';

/** The success message of a deployment in which no step was skipped. `exports` is the directory of the exported files. */
export const deployedAndVerifiedMessage = (exports: string): LocalizedText => ({
  en: `The cluster is deployed and passed all health checks. Kubeconfig, certificates and configuration are in ${exports}`,
  zh: `集群已建成并通过验证。kubeconfig、证书与配置文件位于 ${exports}`,
});

const request = z.object({
  /** `deploy` is the stored name of an apply. */
  operation: z.literal('deploy'),
  ...bundleFields,
  /** On a deployed cluster: the purpose of the apply, and the joining nodes. Both are used only for the run's title. */
  purpose: z.enum(['add-nodes', 'replace', 'change']).optional(),
  nodes: z.array(z.string()).optional(),
  /** Whether manually edited files may be overwritten, or reset to what Barque and kubeadm wrote. */
  discardEdits: z.boolean().optional(),
  /** Whether outdated parts may be restarted, and missing safe defaults turned on. */
  allowRestarts: z.boolean().optional(),
});

/** Reconciles the cluster with its spec. What may change in which state of the cluster is decided in cluster/changes.ts. */
export const applyOperation = engineOperation(request, {
  resumable: 'always',
  leaves: {
    change: 'settings',
    // etcd may have a member that the record does not count, so no rolling update would find it complete
    alsoLeaves: (record) => (hasJoiningControlPlaneNode(record) ? 'members' : undefined),
    isOver: (_, record) => !isHalfChanged(record) && record.nodes.every(({ joined }) => joined),
  },
  // it takes back an upgrade or a reset; its own checks refuse hosts that these have changed too far
  runsDuring: ['versions', 'deletion'],
  settles: () => ['versions', 'deletion'],
  stopsAtWindowEnd: true,
  installsBundle: true,
  impact: applyImpact,
  titles: {
    en: { name: 'Deployment', running: 'Deploying', success: 'Cluster deployed', failed: 'The deployment stopped' },
    zh: { name: '部署', running: '正在部署', success: '集群部署完成', failed: '部署已停止' },
  },
  variantOf: ({ purpose }) => purpose,
  variants: {
    'add-nodes': {
      en: { name: 'Scale-out', running: 'Adding nodes', success: 'Nodes added', failed: 'The scale-out stopped' },
      zh: { name: '扩容', running: '正在添加节点', success: '节点已添加', failed: '扩容已停止' },
    },
    replace: {
      en: {
        name: 'Replacement, step 2 of 2',
        running: 'Joining the new host',
        success: 'Node replaced',
        failed: 'The replacement stopped',
      },
      zh: { name: '替换（第 2 步，共 2 步）', running: '正在加入新主机', success: '节点已替换', failed: '替换已停止' },
    },
    change: {
      en: {
        name: 'Reconfiguration',
        running: 'Applying the settings',
        success: 'Settings applied',
        failed: 'The reconfiguration stopped',
      },
      zh: { name: '配置变更', running: '正在应用配置', success: '配置已应用', failed: '配置变更已停止' },
    },
  },
  // `next` is the page that a successful run links to
  display: { result: { next: 'hand-over' }, variantResults: { replace: { next: 'overview' } }, unnamedRuns: 'default' },
  successMessage: (_, { workspace, exports, hasSkips }) => {
    const { en, zh } = hasSkips
      ? {
          en: `The cluster is deployed, but steps were skipped. Kubeconfig, certificates and configuration are in ${exports}`,
          zh: `集群已建成，但有步骤被跳过。kubeconfig、证书与配置文件位于 ${exports}`,
        }
      : deployedAndVerifiedMessage(exports);
    const command = lastingKubeconfigCommand(workspace);
    return {
      en: `${en}\nBeside an encrypted vault, admin.conf lasts a day. For a lasting kubeconfig of your own, run:\n  ${command}`,
      zh: `${zh}\n凭据库加密时，admin.conf 的有效期为一天。如需长期有效的个人 kubeconfig，请执行：\n  ${command}`,
    };
  },
});

function lastingKubeconfigCommand(workspace: string): string {
  const name = /([\w-]+)(?:\.barque)?$/.exec(workspace)?.[1] ?? 'cluster';
  // unquoted, so that the shell expands the tilde
  return `${localCommandLine(['barque', 'kubeconfig', '-w', workspace, '--role', 'admin', '--to'])} ~/.kube/${name}.conf`;
}
