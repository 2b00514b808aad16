import { dictionary } from '../../locales/dictionary.ts';

export const drillPageMessages = dictionary({
  en: {
    lead: 'Tests that the cluster tolerates the loss of a master, by injecting one fault at a time and measuring each outage.',
    again: 'New drill',
    faults: 'Faults',
    wholeHost: 'Finally, take down a whole host',
    hostFaults: { none: 'No', reboot: 'Reboot it', unplug: 'I will cut its power' },
    host: 'Host',
    latest: 'Latest drill',
    none: 'No drill has been run yet.',
    save: 'Save the report',
    saveJson: 'Save as JSON',
    toRun: 'Show the run',
    toReport: 'Go to the report',
  },
  zh: {
    lead: '验证集群能够承受 master 故障：逐个注入故障，并测量每次中断。',
    again: '再测一次',
    faults: '故障',
    wholeHost: '最后停掉整台主机',
    hostFaults: { none: '不需要', reboot: '重启', unplug: '由我切断电源' },
    host: '主机',
    latest: '最近一次测试',
    none: '尚未进行过故障切换测试。',
    save: '保存报告',
    saveJson: '保存为 JSON',
    toRun: '查看运行',
    toReport: '查看报告',
  },
});
