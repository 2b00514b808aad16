import { z } from 'zod';
import type { Language } from '../model/language.ts';

/** What a run does. */
export const runOperation = z.enum([
  'deploy',
  'verify',
  'renew',
  'back-up',
  'restore',
  'leave',
  'reset',
  'shut-down',
  'start',
  'defrag',
]);
export type RunOperation = z.infer<typeof runOperation>;

/** How a run is called, and its titles while it runs and at its end. */
type Titles = Readonly<Record<'name' | 'running' | 'success' | 'failed', string>>;

export const operationTitles: Readonly<Record<Language, Readonly<Record<RunOperation, Titles>>>> = {
  en: {
    deploy: { name: 'Deployment', running: 'Deploying', success: 'Cluster deployed', failed: 'The deployment stopped' },
    verify: { name: 'Verification', running: 'Verifying', success: 'Cluster verified', failed: 'The verification failed' },
    renew: {
      name: 'Renewal',
      running: 'Renewing certificates',
      success: 'Certificates renewed',
      failed: 'The renewal stopped',
    },
    'back-up': { name: 'Backup', running: 'Backing up', success: 'Backup made', failed: 'The backup stopped' },
    restore: { name: 'Restore', running: 'Restoring the backup', success: 'Backup restored', failed: 'The restore stopped' },
    leave: { name: 'Removal of nodes', running: 'Removing nodes', success: 'Nodes removed', failed: 'The removal stopped' },
    reset: { name: 'Deletion', running: 'Deleting the cluster', success: 'Cluster deleted', failed: 'The deletion stopped' },
    'shut-down': { name: 'Shutdown', running: 'Shutting down', success: 'Cluster shut down', failed: 'The shutdown stopped' },
    start: { name: 'Start', running: 'Starting the cluster', success: 'Cluster started', failed: 'The start stopped' },
    defrag: {
      name: 'Defragmentation',
      running: 'Defragmenting etcd',
      success: 'etcd defragmented',
      failed: 'The defragmentation stopped',
    },
  },
  zh: {
    deploy: { name: '部署', running: '正在部署', success: '集群部署完成', failed: '部署已停止' },
    verify: { name: '验证', running: '正在验证', success: '集群验证通过', failed: '验证未通过' },
    renew: { name: '证书续期', running: '正在续期证书', success: '证书续期完成', failed: '证书续期已停止' },
    'back-up': { name: '备份', running: '正在备份', success: '备份完成', failed: '备份已停止' },
    restore: { name: '恢复', running: '正在恢复备份', success: '备份已恢复', failed: '恢复已停止' },
    leave: { name: '移除节点', running: '正在移除节点', success: '节点已移除', failed: '移除已停止' },
    reset: { name: '拆除', running: '正在拆除集群', success: '集群已拆除', failed: '拆除已停止' },
    'shut-down': { name: '停机', running: '正在停机', success: '集群已停机', failed: '停机未完成' },
    start: { name: '启动', running: '正在启动集群', success: '集群已启动', failed: '启动未完成' },
    defrag: { name: '碎片整理', running: '正在整理 etcd 碎片', success: 'etcd 碎片整理完成', failed: '碎片整理已停止' },
  },
};
