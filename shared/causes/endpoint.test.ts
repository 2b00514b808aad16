import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'router-id-taken',
    title: 'names the ID',
    matches: [
      [
        'Keepalived_vrrp[3352]: (VI_1) ip address associated with VRID 51 not present in MASTER advert : 200.200.200.200\nKeepalived_vrrp[3352]: bogus VRRP packet received on ens3 !!!',
        '51',
      ],
    ],
    ignores: ['Keepalived_vrrp[3352]: (VI_1) Entering MASTER STATE'],
  },
  {
    id: 'card-missing',
    title: 'names the NIC',
    matches: [
      [
        "(Line 12) WARNING - interface ens256 for vrrp_instance VI_1 doesn't exist\nNon-existent interface specified in configuration",
        'ens256',
      ],
    ],
    ignores: ['Netlink reports eth0 down'],
  },
  {
    id: 'balancer-cannot-listen',
    title: 'names the address and port, in old and new versions',
    matches: [
      ['[ALERT] 028/000017 (16567) : Starting frontend kubernetes: cannot bind socket [192.168.5.30:6443]', '192.168.5.30:6443'],
      [
        '[ALERT]    (25) : Binding [/etc/haproxy/haproxy.cfg:20] for frontend api: cannot bind socket (Address not available) for [172.20.248.61:80]',
        '172.20.248.61:80',
      ],
    ],
    ignores: ['[NOTICE]   (25) : haproxy version is 2.9.6-9eafce5'],
  },
]);
