import { decrypting, encryptionFlag } from '../../../components/hardening/strict/encryption.ts';
import { layout } from '../../../model/layout.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import type { Site } from '../../../cluster/site.ts';
import { withClusterSettings } from '../../../templates/kubeadm.ts';
import { switchesEncryption } from '../hardening.ts';
import { documents } from './written-by-kubeadm.ts';

/**
 * The site with the settings that the masters get in their first turn. An API server without the key cannot list Secrets once a single one is
 * encrypted. So where encryption begins or ends, all of them first read both forms and write the plain one. That works beside any other
 * API server, so a run that was cut off anywhere can start again from here, in either direction.
 */
export const atFirst = (site: Site): Site =>
  switchesEncryption(site)
    ? { ...site, spec: withClusterSettings(site.spec, { apiServer: { extraArgs: { [encryptionFlag]: decrypting.path } } }) }
    : site;

const mark = `${layout.state}/secrets-rewritten`;

/**
 * Sends each Secret a patch that changes nothing. An API server then stores it again if it is not in the form that it would write now (`stale` in
 * k8s.io/apiserver/pkg/storage/etcd3). Unlike `kubectl replace`, this cannot conflict with somebody else's change.
 */
export const secretsRewritten: CommandResource = {
  kind: 'command',
  unit: 'rewrite-secrets',
  argv: [
    ...['sh', '-c', '"$@" && touch "$0"', mark],
    ...[`${layout.bin}/kubectl`, '--kubeconfig', layout.adminConf],
    ...['annotate', 'secrets', '--all', '--all-namespaces', 'barque/none-'],
  ],
  done: ['find', mark, '-newer', documents],
  donePrints: mark,
  watch: [documents],
  // a Secret that was deleted meanwhile
  passing: { text: '(NotFound)', times: 5, pauseSeconds: 1 },
  timeoutSeconds: 7200,
  undo: 'none-needed',
};
