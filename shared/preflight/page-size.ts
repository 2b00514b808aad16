import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/**
 * Warns of memory pages larger than 4 KiB, such as the 64 KiB of Kylin V10 and Anolis OS 8 on arm64 (docs/systems.md). Kubernetes
 * works with them, but applications may not.
 */
export const pageSize: HostCheck = {
  id: 'page-size',
  name: { en: 'Memory page size', zh: '内存页大小' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, worker, facts: { pageBytes = 0 } }) =>
      worker && pageBytes > 4096 ? [warning(problem('check.page-size', { kib: pageBytes / 1024 }, { host }))] : [],
    ),
};
