import { dictionary } from '../../locales/dictionary.ts';

export const upgradePageMessages = dictionary({
  en: {
    versions: 'Running versions',
    target: 'Target',
    supported: (version: string, until: string) => `Kubernetes ${version} has upstream support until ${until}.`,
    supportEnded: (version: string, until: string) =>
      `Upstream support for Kubernetes ${version} ended on ${until}. This version no longer receives security fixes.`,
    reached: (part: string, version: string) => `${part} is at ${version} on the whole control plane.`,
    progress: (part: string, target: string, isRunning: boolean, host: string, version: string) =>
      `${part}: the target is ${target}. ${isRunning ? 'Now' : 'Next'}: ${host} to ${version}.`,
    bundle: 'Bundle of the new version',
    bundleHint: 'Build the bundle with “Upgrade from” set to the current version.',
  },
  zh: {
    versions: '当前版本',
    target: '目标版本',
    supported: (version, until) => `Kubernetes ${version} 的上游支持到 ${until} 为止。`,
    supportEnded: (version, until) => `Kubernetes ${version} 的上游支持已于 ${until} 结束，不再有安全修复。`,
    reached: (part, version) => `控制平面的 ${part} 已是 ${version}。`,
    progress: (part, target, isRunning, host, version) =>
      `${part}：目标版本 ${target}。${isRunning ? '正在' : '接下来'}将 ${host} 升级到 ${version}。`,
    bundle: '新版本的离线包',
    bundleHint: '制作离线包时，请将“升级起点”设为当前版本。',
  },
});
