import { kind } from '../../problems/define.ts';

/** Too little room for the audit log. */
export const auditLog = {
  'check.audit-space': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: 'The audit log may fill the disk',
      found: `${p.free} GB free on ${p.path}`,
      expected: `${p.needed} GB for the audit log of an API server`,
      remedies: ['Free some space, or mount a disk on /var/log/kubernetes', 'Or choose the standard `hardening`'],
    }),
    zh: (p) => ({
      what: '审计日志可能占满磁盘',
      found: `${p.path} 剩余 ${p.free} GB`,
      expected: `API server 的审计日志需要 ${p.needed} GB`,
      remedies: ['清理磁盘空间，或在 /var/log/kubernetes 挂载磁盘', '或选择标准的 `hardening`'],
    }),
  }),
};
