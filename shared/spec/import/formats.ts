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

/** The YAML and JSON formats that a host import recognises. The first format that recognises a document parses it. */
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

/** The formats of other text files. Text that no other format recognises is parsed as a table. */
export const textFormats: readonly TextFormat[] = [vault, privateKey, template, ansibleIni, sshConfig, hostsFile, table];
