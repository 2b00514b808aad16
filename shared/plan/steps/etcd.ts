import { returnMasterToService } from './renewal.ts';
import type { StepKind } from '../step-kind.ts';

// The steps of etcd maintenance. Each `title` is an id that is stored in journals, and cannot be renamed.

export const compact: StepKind = {
  title: 'compact-etcd',
  label: { en: 'compact etcd: discard earlier revisions', zh: '压缩 etcd：丢弃历史版本' },
};

export const defragment: StepKind = {
  title: 'defragment',
  label: { en: 'defragment the etcd member', zh: '整理 etcd 成员的碎片' },
};

export const changeQuota: StepKind = {
  title: 'change-quota',
  label: { en: 'restart the etcd member with the new quota', zh: '以新配额重启 etcd 成员' },
};

export const returnEtcdToService: StepKind = { title: 'serve-again', label: returnMasterToService.label };

export const clearProgress: StepKind = {
  title: 'clear-progress',
  label: { en: 'delete progress markers', zh: '清除进度记录' },
};

export const disarm: StepKind = {
  title: 'disarm-etcd',
  label: { en: 'check etcd’s database size, and disarm the NOSPACE alarm', zh: '检查 etcd 的大小，解除 NOSPACE 告警' },
};
