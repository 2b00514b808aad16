import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { setting } from '../../model/setting.ts';

/** Scheduled etcd snapshots, which the masters take in rotation. Each stays on the master that took it, readable only by root. */
export const backup = z.strictObject({
  interval: setting(z.enum(['1h', '2h', '3h', '4h', '6h', '8h', '12h', '24h']).default('6h'), {
    about: { en: 'the time between backups, counted from midnight UTC', zh: '备份间隔，从 UTC 零点起算' },
  }),
  retention: setting(z.int(withFormat('count')).min(1, withFormat('count')).max(1000, withFormat('count')).default(14), {
    about: { en: 'backups kept per master', zh: '每台 master 保留的份数' },
  }),
});
export type BackupSpec = z.infer<typeof backup>;
