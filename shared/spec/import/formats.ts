import { ansibleIni } from './ansible/ini.ts';
import { ansibleList } from './ansible/list.ts';
import { ansibleVariables, ansibleYaml } from './ansible/yaml.ts';
import type { DocumentFormat, TextFormat } from './format.ts';
import { hostsFile } from './hosts-file.ts';
import { k0s, k0sctl } from './installers/k0sctl.ts';
import { k3s } from './installers/k3s.ts';
import { kubeadm } from './installers/kubeadm.ts';
import { kubekeyConfig, kubekeyInventory } from './installers/kubekey-inventory.ts';
import { kubekey, kubekeyRows } from './installers/kubekey.ts';
import { rke } from './installers/rke.ts';
import { sealos } from './installers/sealos.ts';
import { sshConfig } from './ssh-config.ts';
import { table } from './table/text.ts';
import { barque, kubeconfig, kubernetes, otherDocument, playbook, privateKey, template, vault } from './rejected-formats.ts';

/** The kinds of YAML and JSON documents. The first that recognises a document reads it. */
export const documentFormats: readonly DocumentFormat[] = [
  barque,
  kubekey,
  kubekeyInventory,
  kubekeyConfig,
  k0sctl,
  k0s,
  sealos,
  kubeadm,
  kubeconfig,
  kubernetes,
  rke,
  kubekeyRows,
  ansibleList,
  ansibleYaml,
  k3s,
  ansibleVariables,
  playbook,
  otherDocument,
];

/** The kinds of other texts. A text of none of these kinds is read as a table. */
export const textFormats: readonly TextFormat[] = [vault, privateKey, template, ansibleIni, sshConfig, hostsFile, table];
