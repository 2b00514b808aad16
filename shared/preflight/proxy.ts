import { layout } from '../model/layout.ts';
import { clusterSubnets } from '../spec/dual-stack.ts';
import { problem } from '../problems/problem.ts';
import { noProxyDropIn } from '../templates/no-proxy.ts';
import { type HostCheck, warning } from './check.ts';
import { isJoined, kubeletConf } from './joined.ts';

const dropIn = noProxyDropIn(layout.kubeletUnit).path;

/**
 * Warns of an HTTP proxy on a host. A new node ignores the proxy; a node that an earlier Barque release deployed inherits
 * systemd's proxy variables.
 */
export const proxy: HostCheck = {
  id: 'proxy',
  name: { en: 'HTTP proxy', zh: 'HTTP 代理' },
  needs: { paths: [kubeletConf, dropIn] },
  run: ({ spec, cluster, nodes }) =>
    nodes.flatMap(({ name: host, nodeAddress, prefix, facts }) => {
      const variablesFrom = (source: 'systemd' | 'login') =>
        (facts.proxies ?? [])
          .filter((one) => one.source === source)
          .map(({ variable, address }) => (address === '' ? variable : `${variable}=${address}`));
      const [systemd, login] = [variablesFrom('systemd'), variablesFrom('login')];
      const direct = [
        'localhost',
        '127.0.0.1',
        spec.endpoint.address,
        `${nodeAddress}/${prefix}`,
        ...clusterSubnets(spec, 'podSubnet'),
        ...clusterSubnets(spec, 'serviceSubnet'),
      ];
      const noProxy = [...new Set(direct)].join(',');
      if (!isJoined(facts, cluster))
        return systemd.length + login.length === 0
          ? []
          : [warning(problem('check.proxy', { systemd, login, noProxy }, { host }))];
      return systemd.length === 0 || facts.present.includes(dropIn)
        ? []
        : [warning(problem('check.proxy-inherited', { systemd, noProxy }, { host }))];
    }),
};
