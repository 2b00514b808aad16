import type { StepKind } from '../step-kind.ts';

const hook = (title: string, en: string, zh: string): StepKind => ({
  title,
  label: { en: `the site’s script ${en}`, zh: `${zh}的自定义脚本` },
});

/** By their names in the spec. */
export const hooks = {
  beforePrepare: hook('hook-before-prepare', 'before the preparation', '准备主机之前'),
  afterPrepare: hook('hook-after-prepare', 'after the preparation', '准备主机之后'),
  beforeJoin: hook('hook-before-join', 'before the join', '加入集群之前'),
  afterJoin: hook('hook-after-join', 'after the join', '加入集群之后'),
} as const;
