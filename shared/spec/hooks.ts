import { z } from 'zod';
import { withFormat } from '../model/format.ts';
import type { LocalizedText } from '../model/language.ts';
import { isScriptName, partName } from '../model/scalars.ts';
import { setting } from '../model/setting.ts';

export const hookNames = ['beforePrepare', 'afterPrepare', 'beforeJoin', 'afterJoin'] as const;
export type HookName = (typeof hookNames)[number];

const hook = (when: LocalizedText) =>
  setting(partName.refine(isScriptName, withFormat('scriptName')).optional(), {
    about: { en: `runs ${when.en}`, zh: `在${when.zh}执行` },
    form: {
      label: { en: `Script ${when.en}`, zh: `${when.zh}执行的脚本` },
      hint: { en: 'The name of a .sh file in the bundle', zh: '离线包中 .sh 文件的名称' },
    },
  });

/** The site's own scripts, by their names in the bundle. */
export const hooks = z.strictObject(
  {
    beforePrepare: hook({ en: 'before a new node is prepared', zh: '准备新节点之前' }),
    afterPrepare: hook({ en: 'after a new node was prepared', zh: '准备新节点之后' }),
    beforeJoin: hook({ en: 'before a node joins', zh: '节点加入集群之前' }),
    afterJoin: hook({ en: 'after a node has joined', zh: '节点加入集群之后' }),
  } satisfies Record<HookName, unknown>,
  withFormat('map'),
);
