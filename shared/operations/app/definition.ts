import { z } from 'zod';
import { releaseVersion } from '../../bundle/release/version.ts';
import { json, releaseName } from '../../model/scalars.ts';
import { acceptance } from '../../spec/draft/draft.ts';
import { monitorFields, servicesField } from '../monitor-fields.ts';
import { engineOperation, type Titles } from '../operation.ts';
import * as steps from './steps.ts';

export const appActions = ['install', 'update', 'stage', 'rollback', 'remove'] as const;

export const appRequest = z.object({
  operation: z.literal('app'),
  action: z.enum(appActions),
  name: releaseName,
  /** The release to install or stage: its path, and its version as it was when the request was made. */
  release: z.object({ path: z.string(), version: releaseVersion }).optional(),
  /** The signature blockers that the operator has accepted. */
  accepted: z.array(acceptance).optional(),
  /** The settings to change, by their names; null returns one to its default. */
  settings: z.record(z.string(), json).optional(),
  /** The names of the passwords that were put into the vault for this run, to replace the cluster's. */
  typedSecrets: z.array(z.string().max(100)).max(1000).optional(),
  /** Go back although a version forbids it, because its migration was undone by hand. */
  ignoreMigration: z.boolean().optional(),
  requestedAt: z.string().max(40),
  ...monitorFields,
});
export type AppRequest = z.infer<typeof appRequest>;

const titles = (name: string, running: string, success: string, failed: string): Titles => ({ name, running, success, failed });

/** Installs, updates, rolls back or removes an application. What is unfinished is in its own state, and not in the record. */
export const appOperation = engineOperation(appRequest, {
  steps: Object.values(steps),
  leaves: { change: 'nothing' },
  runsDuring: ['settings', 'pause'],
  keepsEarlierRunsResumable: true,
  onlyStages: ({ action }) => action === 'stage',
  variantOf: ({ action }) => action,
  // the preparer knows the objects, and says more
  impact: (_, { typicalSeconds }) => ({
    kept: { en: 'Claims, namespaces and CRDs.', zh: 'PVC、命名空间和 CRD。' },
    seconds: typicalSeconds,
  }),
  titles: {
    en: titles('Application update', 'Updating the application', 'Application updated', 'The update stopped'),
    zh: titles('应用更新', '正在更新应用', '应用已更新', '更新已停止'),
  },
  dialog: {
    en: {
      buttonLabel: 'Start…',
      title: ({ action, name }) => `${action === 'rollback' ? 'Roll back' : action.replace(/./, (c) => c.toUpperCase())} ${name}`,
      description: () => 'Nothing has been changed yet.',
    },
    zh: {
      buttonLabel: '开始…',
      title: ({ action, name }) =>
        `${{ install: '安装', update: '更新', stage: '预分发', rollback: '回滚', remove: '卸载' }[action]} ${name}`,
      description: () => '目前尚未做任何更改。',
    },
    fields: [
      servicesField,
      {
        name: 'ignoreMigration',
        label: { en: 'The data is restored: go back', zh: '数据已恢复，继续回退' },
        overrides: ['app.rollback-forbidden'],
      },
    ],
    offersChangeRequest: true,
  },
  variants: {
    install: {
      en: titles('Application install', 'Installing the application', 'Application installed', 'The installation stopped'),
      zh: titles('应用安装', '正在安装应用', '应用已安装', '安装已停止'),
    },
    stage: {
      en: titles('Application staging', 'Copying the images', 'Images copied', 'The staging stopped'),
      zh: titles('应用预分发', '正在分发镜像', '镜像已分发', '预分发已停止'),
    },
    rollback: {
      en: titles('Application rollback', 'Rolling back', 'Application rolled back', 'The rollback stopped'),
      zh: titles('应用回滚', '正在回滚应用', '应用已回滚', '回滚已停止'),
    },
    remove: {
      en: titles('Application removal', 'Removing the application', 'Application removed', 'The removal stopped'),
      zh: titles('应用卸载', '正在卸载应用', '应用已卸载', '卸载已停止'),
    },
  },
});
