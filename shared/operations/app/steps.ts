import type { StepKind } from '../../plan/step-kind.ts';

const kind = (title: string, en: string, zh: string, typicalMs: number): StepKind => ({
  title: `app-${title}`,
  label: { en, zh },
  typicalMs,
});

export const sendImages = kind('images', 'import the application’s images', '导入应用镜像', 8000);
export const begin = kind('begin', 'record that the change has begun', '记录变更已开始', 1000);
export const prepare = kind('prepare', 'create the namespaces, CRDs and Secrets', '创建命名空间、CRD 和 Secret', 2000);
export const tagImages = kind('tags', 'tag the version’s images', '为该版本的镜像打标签', 1000);
export const installComponent: StepKind = { ...kind('component', 'install with Helm', '用 Helm 安装', 25_000), isRolling: true };
export const rollBackComponent: StepKind = {
  ...kind('rollback', 'roll back with Helm', '用 Helm 回滚', 20_000),
  isRolling: true,
};
export const settle = kind('pods', 'wait until every pod runs the version’s images', '等待所有 Pod 运行该版本的镜像', 3000);
export const test = kind('test', 'run the release’s test', '运行发布包的测试', 8000);
export const record = kind('record', 'record the application’s state', '记录应用状态', 1000);
export const stop = kind('stop', 'stop any unfinished change', '停止未完成的变更', 1000);
export const uninstall: StepKind = { ...kind('uninstall', 'uninstall with Helm', '用 Helm 卸载', 10_000), isRolling: true };
export const unpinImages = kind('unpin', 'unpin the images of other versions', '取消固定其他版本的镜像', 1000);
export const goBack = kind('return', 'return to the last good version', '回到上一个正常版本', 25_000);
