import { kind } from '../../problems/define.ts';

/** The network that a setting of the spec is about. */
const networkOf = (which: string) => (which === 'podSubnet' ? 'pods' : 'services');
const networkOfZh = (which: string) => (which === 'podSubnet' ? 'Pod' : 'Service');

/** A network of the cluster overlaps another one. */
export const networks = {
  'check.network-overlap': kind<{ which: string; network: string; card: string; address: string }>({
    retry: false,
    en: (p) => ({
      what: `The network of ${networkOf(p.which)} overlaps a network of the host`,
      found: `${p.network} and ${p.card} ${p.address}`,
      expected: 'networks that do not overlap',
      remedies: [`Choose another network (\`network.${p.which}\`); it cannot be changed after the deployment`],
    }),
    zh: (p) => ({
      what: `${networkOfZh(p.which)} 网段与主机所在网段重叠`,
      found: `${p.network} 与 ${p.card} ${p.address}`,
      expected: '两个网段没有相同的地址',
      remedies: [`另选网段（\`network.${p.which}\`）；集群部署后不能再改`],
    }),
  }),
};
