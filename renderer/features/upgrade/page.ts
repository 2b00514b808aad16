/** The upgrade's entry in router/console-pages.ts. */
export const upgradePage = {
  title: { en: 'Upgrade', zh: '升级' },
  group: 'maintain',
  icon: 'up',
  help: ['operations', 'upgrade'],
  synonyms: ['upgrade', 'update', 'stage', '升级', '更新', '预分发'],
  showsStatus: true,
} as const;
