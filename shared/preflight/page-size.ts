import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/** Kylin V10 and Anolis OS 8 on arm64 have pages of 64 KiB (docs/systems.md). Kubernetes does not mind, but applications may. */
export const pageSize: HostCheck = {
  id: 'page-size',
  name: { en: 'Memory page size', zh: '内存页大小' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, worker, facts: { pageBytes = 0 } }) =>
      worker && pageBytes > 4096 ? [warning(problem('check.page-size', { kib: pageBytes / 1024 }, { host }))] : [],
    ),
};
