import { kind, type SamplesOf } from '../../../problems/define.ts';
import { truncatedList } from './truncated-list.ts';

/** Delta bundles, which hold only the parts that their base bundle lacks. */
export const deltaBundleProblems = {
  'bundle.delta': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The file is a delta bundle, not a full bundle',
      found: p.path,
      expected: 'a full bundle',
      remedies: [
        {
          cli: 'Merge the delta with its base bundle first: barque bundle join DELTA --base EARLIER -o WHOLE',
          ui: 'Merge the delta with its base bundle first: see “Upgrade” in the handbook',
        },
      ],
    }),
    zh: (p) => ({
      what: '该文件只包含与旧离线包的差异',
      found: p.path,
      expected: '完整的离线包',
      remedies: [
        { cli: '请先合并：barque bundle join 增量包 --base 旧离线包 -o 完整离线包', ui: '请先按手册“升级”一节将两者合并' },
      ],
    }),
  }),
  'bundle.no-delta': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'This is a full bundle, so it needs no base',
      found: p.path,
      expected: 'a delta bundle',
      remedies: ['Use the full bundle directly, or check the order of the two files'],
    }),
    zh: (p) => ({
      what: '该离线包是完整的，无需合并',
      found: p.path,
      expected: '增量包',
      remedies: ['请直接使用它，或检查两个文件是否写反'],
    }),
  }),
  'bundle.other-base': kind<{ path: string; parts: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The delta was built against a different base bundle',
      found: `${p.path} lacks ${truncatedList(p.parts)}`,
      expected: "the delta's base bundle",
      remedies: ['Choose the delta’s base bundle, or use a full bundle of the new version'],
    }),
    zh: (p) => ({
      what: '增量包是基于另一个离线包制作的',
      found: `${p.path} 缺少 ${truncatedList(p.parts, '、')}`,
      expected: '制作增量包时所用的离线包',
      remedies: ['请选择那个离线包，或带来完整的新离线包'],
    }),
  }),
};

const bundle = '/media/site.barque';
const part = 'registry.k8s.io/pause:3.10.1';

export const deltaBundleSamples: SamplesOf<typeof deltaBundleProblems> = {
  'bundle.delta': [{ path: bundle }],
  'bundle.no-delta': [{ path: bundle }],
  'bundle.other-base': [{ path: bundle, parts: [part] }],
};
