import { kind } from '../../problems/define.ts';

/** Memory pages that some programs cannot work with. */
export const pageSize = {
  'check.page-size': kind<{ kib: number }>({
    retry: false,
    en: (p) => ({
      what: 'Some images do not run with the memory pages of this kernel',
      found: `pages of ${p.kib} KiB`,
      expected: '4 KiB: programs with a jemalloc built for that end with "Unsupported system page size"',
      remedies: ['Try the images of your applications on this host', 'Or boot a kernel with pages of 4 KiB'],
    }),
    zh: (p) => ({
      what: '部分镜像无法在此内核的内存页大小下运行',
      found: `页大小为 ${p.kib} KiB`,
      expected: '4 KiB：按 4 KiB 编译的 jemalloc 会报“Unsupported system page size”并退出',
      remedies: ['在此主机上试运行业务镜像', '或换用 4 KiB 页的内核'],
    }),
  }),
};
