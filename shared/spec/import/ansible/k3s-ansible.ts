import { parseK3sFlags, readK3s } from '../installers/k3s.ts';
import { isMap, readDocuments } from '../yaml.ts';
import type { AnsibleTool } from './tools.ts';

/** Imports k3s-ansible inventories. Their hosts are in the groups `server` and `agent`, or formerly `master` and `node`. */
export const k3sAnsible: AnsibleTool = {
  kind: 'k3s-ansible',
  groups: /^(k3s_cluster|k3s[-_](servers?|agents?))$/,
  variables: /^k3s_version$/,
  settings: [
    ['kubernetes', 'k3s_version'],
    ['endpointAddress', 'api_endpoint'],
    ['endpointAddress', 'apiserver_endpoint'],
    ['endpointPort', 'api_port'],
    ['addressPool', 'metal_lb_ip_range'],
  ],
  embedded: {
    extra_server_args: (text) => readK3s(parseK3sFlags(text)),
    server_config_yaml: (text) => {
      const parsed = readDocuments(text);
      return 'documents' in parsed && isMap(parsed.documents[0]) ? readK3s(parsed.documents[0]) : undefined;
    },
  },
};
