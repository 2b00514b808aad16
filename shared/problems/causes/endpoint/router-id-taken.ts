import type { KnownCause } from '../known-cause.ts';

/** Another group in the same network uses the same virtual router ID. acassen/keepalived#2444 and #1515. */
export const routerIdTaken: KnownCause = {
  id: 'router-id-taken',
  of: 'Keepalived',
  line: /ip address associated with VRID (\d{1,3}) not present in MASTER advert/,
  words: {
    en: (id = '') => ({
      what: `Others in this network use the virtual router ID ${id} too`,
      todo: [
        'Have the others in this network use another ID: the cluster keeps its own from the time when its first master is made',
        {
          cli: 'If there is no data in the cluster yet, delete it (`barque reset --all`), choose another `endpoint.virtualRouterId`, one that nobody in this network has, and deploy again',
          window:
            'If there is no data in the cluster yet, delete it, choose another `endpoint.virtualRouterId`, one that nobody in this network has, and deploy again',
        },
      ],
    }),
    zh: (id = '') => ({
      what: `此网络中还有其他设备使用虚拟路由器 ID ${id}`,
      todo: [
        '让此网络中的其他设备改用别的 ID：从创建第一台 master 起，集群的 ID 就不能再更改',
        {
          cli: '如果集群中还没有数据，也可以卸载集群（`barque reset --all`），另选一个此网络中无人使用的 `endpoint.virtualRouterId`，然后重新部署',
          window: '如果集群中还没有数据，也可以卸载集群，另选一个此网络中无人使用的 `endpoint.virtualRouterId`，然后重新部署',
        },
      ],
    }),
  },
  commands: () => ['tcpdump -n -c 5 vrrp'],
};
