import { dictionary } from './dictionary.ts';

/** The page with the handbook. Its chapters are in docs/handbook and docs/reference. */
export const handbookMessages = dictionary({
  en: {
    title: 'Handbook',
    lead: 'How to install, operate and troubleshoot a cluster.',
    search: 'Search topics and errors',
    chapters: 'Chapters',
    reference: 'Reference',
  },
  zh: {
    title: '手册',
    lead: '集群的部署、运维与故障排查。',
    search: '搜索主题或报错',
    chapters: '章节',
    reference: '参考资料',
  },
});
