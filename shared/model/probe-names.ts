import type { Language, LocalizedText } from './language.ts';

const names: Readonly<Record<string, LocalizedText>> = {
  api: { en: 'API reads', zh: 'API 读取' },
  'api-read-new': { en: 'API reads, new connections', zh: 'API 读取（新连接）' },
  'api-write-new': { en: 'API writes, new connections', zh: 'API 写入（新连接）' },
  'api-read-reused': { en: 'API reads, reused connection', zh: 'API 读取（复用连接）' },
  'api-write-reused': { en: 'API writes, reused connection', zh: 'API 写入（复用连接）' },
  dns: { en: 'Cluster DNS', zh: '集群 DNS' },
  service: { en: 'Test Service', zh: '测试 Service' },
  'pod-to-pod': { en: 'Pod to pod', zh: 'Pod 间通信' },
};

/** The display name of an availability probe. Other probes, such as `Service default/shop`, are shown by id. */
export const probeName = (id: string, language: Language): string =>
  (Object.hasOwn(names, id) ? names[id]?.[language] : undefined) ?? id;
