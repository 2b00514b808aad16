/** The failover drill's entry in router/console-pages.ts. */
export const drillPage = {
  title: { en: 'Failover drill', zh: '故障切换测试' },
  group: 'audit',
  icon: 'bolt',
  help: ['operations', 'failover-drill'],
  synonyms: ['drill', 'failover', 'chaos', '故障切换', '故障演练', '高可用演练'],
} as const;
