import type { ImportedBastion, ImportedHost } from '../found.ts';
import { optionalLogin } from '../found.ts';
import { formatImportedLabels, formatImportedTaints } from '../labels.ts';
import { parseSshArguments } from '../proxy.ts';
import type { Variables } from './variables.ts';

/** Variables that contain the name of a node. */
export const nodeNameVariables: ReadonlySet<string> = new Set([
  'k8s_nodename',
  'hostname',
  'override_hostname',
  'kube_override_hostname',
  'node_name',
  'nodename',
  'host_name',
  'k8s_hostname',
  'k8s_node_name',
  'node_hostname',
  'new_hostname',
]);
const isAddress = (text: string): boolean => /^[\d.]+$/.test(text);

/** How to connect to a host, and its name as a node, from its variables. */
export function readHostConnection(name: string, variables: Variables): ImportedHost & { readonly bastion?: ImportedBastion } {
  const hostname = variables.text(...nodeNameVariables) ?? '';
  const hasHostVariable = variables.has('ansible_host') || variables.has('ansible_ssh_host');
  const address = variables.text('ansible_host', 'ansible_ssh_host');
  const internalAddress = variables.text('ip', 'access_ip', 'private_ip', 'node_ip');
  return {
    name: isAddress(name) && hostname !== '' ? hostname : name,
    hostname,
    // if `ansible_host` is a template that cannot be resolved, leave the address empty rather than guess
    address: address ?? (hasHostVariable ? '' : isAddress(name) ? name : (internalAddress ?? '')),
    port: variables.text('ansible_port', 'ansible_ssh_port') ?? '',
    nodeAddress: internalAddress ?? '',
    nodeAddressV6: variables.text('ip6', 'access_ip6'),
    labels: formatImportedLabels(variables.raw('node_labels')),
    taints: formatImportedTaints(variables.raw('node_taints')),
    ...readLogin(variables),
    ...readBastion(variables),
  };
}

function readLogin(variables: Variables): Pick<ImportedHost, 'login'> {
  // reading these variables keeps them from being reported as unused; Barque always escalates to root anyway
  variables.raw('ansible_become');
  variables.raw('ansible_sudo');
  const method = variables.text('ansible_become_method');
  return optionalLogin({
    user: variables.text('ansible_user', 'ansible_ssh_user'),
    password: variables.secret('ansible_password', 'ansible_ssh_pass', 'ansible_ssh_password'),
    keyFile: variables.text('ansible_ssh_private_key_file', 'ansible_private_key_file'),
    become: method === 'su' ? 'su' : undefined,
    becomePassword: variables.secret('ansible_become_password', 'ansible_become_pass', 'ansible_sudo_pass', 'ansible_su_pass'),
  });
}

/** The jump host in the arguments of ssh. Other ssh arguments are irrelevant to Barque. */
function readBastion(variables: Variables): { readonly bastion?: ImportedBastion } {
  for (const name of ['ansible_ssh_common_args', 'ansible_ssh_extra_args', 'ansible_ssh_args']) {
    const args = variables.peek(name);
    if (args === undefined || !/Proxy(Jump|Command)|(^|\s)-J/.test(args)) continue;
    const bastion = parseSshArguments(variables.secret(name) ?? '');
    if (bastion) return { bastion };
  }
  return {};
}
