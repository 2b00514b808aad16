import { losePodsField, skipDrainField } from '../drain-fields.ts';
import { everythingKept, nameNodes, sentences, targetsOf } from '../impact.ts';
import { servicesField } from '../monitor-fields.ts';
import { clusterOperation } from '../operation.ts';
import { rebootImpact } from '../reboot/impact.ts';
import { reboot } from '../reboot/steps.ts';
import { patchRequest } from './request.ts';
import * as steps from './steps.ts';

/** Updates the hosts' OS packages from a bundle, as a rolling update. */
export const patchOperation = clusterOperation(patchRequest, {
  planner: async () => (await import('./patch.ts')).patch,
  // an interrupted reboot may leave the only API server unresponsive
  allowedIn: ['running', 'degraded', 'unresponsive'],
  steps: Object.values(steps),
  rebootsHosts: true,
  restarts: 'hosts',
  keepsClusterBundle: true,
  leaves: { change: 'nothing' },
  runsDuring: ['settings', 'versions', 'pause'],
  stopsAtWindowEnd: true,
  impact: (request, plan) => {
    const ofReboots = targetsOf(plan, reboot).length > 0 ? rebootImpact(request, plan) : undefined;
    const { en, zh } = nameNodes(targetsOf(plan, steps.updatePackages));
    return {
      ...ofReboots,
      kept: sentences(everythingKept, { en: 'Edited configuration files stay as they are.', zh: '修改过的配置文件保持不变。' }),
      interrupted: sentences(
        targetsOf(plan, steps.updatePackages).length > 0 && {
          en: `Packages may restart their own services on ${en}.`,
          zh: `${zh}上的软件包可能会重启各自的服务。`,
        },
        ofReboots?.interrupted,
      ),
      seconds: plan.typicalSeconds,
      rollback: {
        en: 'Barque does not downgrade packages. The run stops at the first host that fails, and the others stay as they are. An earlier kernel stays in the boot menu.',
        zh: 'Barque 不会降级软件包。某台主机失败时运行即停止，其余主机保持不变。原内核仍保留在启动菜单中。',
      },
    };
  },
  titles: {
    en: { name: 'OS patches', running: 'Updating OS packages', success: 'OS packages updated', failed: 'The OS update stopped' },
    zh: { name: '系统补丁', running: '正在更新系统软件包', success: '系统软件包已更新', failed: '系统更新已停止' },
  },
  dialog: {
    fields: [
      {
        name: 'bundle',
        kind: 'bundle',
        label: { en: 'Bundle with the patches', zh: '补丁离线包' },
        hint: {
          en: 'It has the updates for these hosts’ packages. Only the command line makes one; see “OS patches” in the handbook.',
          zh: '其中是这些主机所装软件包的更新。只能用命令行制作，见手册的“系统补丁”一节。',
        },
      },
      servicesField,
      skipDrainField,
      losePodsField,
    ],
    offersChangeRequest: true,
    en: {
      buttonLabel: 'Patch the OS…',
      title: () => 'Update the hosts’ OS packages',
      description: () => 'Updates one host at a time, and drains and reboots it only if its packages need that.',
    },
    zh: {
      buttonLabel: '安装系统补丁…',
      title: () => '更新主机的系统软件包',
      description: () => '逐台更新主机，仅在软件包需要时才排空并重启。',
    },
  },
});
