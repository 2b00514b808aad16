import { z } from 'zod';
import type { DialogField } from './dialog.ts';

/** Each Service is probed twice a second. */
export const maxMonitoredServices = 20;
export const serviceName = z.string().regex(/^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$/);

/** The request fields that select what is monitored during a run, besides the API and DNS. */
export const monitorFields = {
  /** Each as `namespace/name`. */
  services: z.array(serviceName).max(maxMonitoredServices).optional(),
};
export type MonitorFields = z.infer<z.ZodObject<typeof monitorFields>>;

export const servicesField: DialogField<'services'> = {
  name: 'services',
  kind: 'services',
  label: { en: 'Services to monitor', zh: '要监测的 Service' },
  hint: { en: 'namespace/name; downtime is reported', zh: '命名空间/名称；其中断时间会写入报告' },
};
