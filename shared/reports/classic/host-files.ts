import { type Content, secret } from '../../model/content.ts';
import { layout, unitPath } from '../../model/layout.ts';
import { pkiNames } from '../../model/pki-names.ts';
import { etcdPki, certificatePair } from '../../operations/planner/certificates.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import { hostLines } from '../../templates/hosts.ts';
import { clusterDns } from '../../spec/service-addresses.ts';
import { modulesFile } from '../../templates/modules.ts';
import { sysctlFile } from '../../templates/sysctl.ts';
import { etcdService, etcdSettings } from './etcd.ts';
import { haproxyCfg } from './haproxy.ts';
import { keepalivedCheckScript, keepalivedConf } from './keepalived.ts';
import { masterConfiguration } from './kubeadm.ts';
import type { ClassicSite } from './site.ts';

/** The file with the lines that step 1 adds to /etc/hosts. */
export const namesFile = '/etc/hosts.kubernetes';
export const kubeadmFile = '/etc/kubernetes/kubeadm.yaml';

export const file = (path: string, content: Content, mode = 0o644): FileResource => ({ kind: 'file', path, mode, content });
const lines = (...all: readonly string[]): string => all.map((line) => `${line}\n`).join('');

/** Every file that one host needs for the manual ("classic") installation. */
export const hostFiles = (site: ClassicSite, node: NamedNode): FileResource[] => [
  file(namesFile, lines(...hostLines(site.spec, site.nodes))),
  file(modulesFile.path, modulesFile.content),
  file(sysctlFile({}).path, sysctlFile({}).content),
  file('/etc/docker/daemon.json', '{ "exec-opts": ["native.cgroupdriver=systemd"] }\n'),
  file(`${unitPath(layout.kubeletUnit)}.d/20-site.conf`, kubeletDropIn(site, node)),
  ...(node.master ? masterFiles(site, node) : []),
];

/** Loaded after the package's 10-kubeadm.conf, whose variables it overrides. */
const kubeletDropIn = ({ spec: { network } }: ClassicSite, { nodeAddress }: NamedNode): string =>
  lines(
    '[Service]',
    'Environment="KUBELET_CGROUP_ARGS=--cgroup-driver=systemd"',
    `Environment="KUBELET_DNS_ARGS=--cluster-dns=${clusterDns(network.serviceSubnet)} --cluster-domain=${network.dnsDomain}"`,
    `Environment="KUBELET_EXTRA_ARGS=--node-ip=${nodeAddress}"`,
  );

/** All masters get the same CAs, which kubeadm then uses: otherwise each `kubeadm init` would create a separate cluster. */
const masterFiles = (site: ClassicSite, node: NamedNode): FileResource[] => [
  ...certificatePair(layout.kubernetesPki, 'ca', pkiNames.kubernetesAuthority),
  ...certificatePair(layout.kubernetesPki, 'front-proxy-ca', pkiNames.frontProxyAuthority),
  ...certificatePair(layout.kubernetesPki, 'sa', pkiNames.serviceAccount, 'pub'),
  ...etcdPki(site, node),
  file(`${etcdFiles(site.spec).directory}/ca-key.pem`, [secret(pkiNames.etcdAuthority.key)], 0o600),
  file(etcdFiles(site.spec).environment, etcdSettings(site, node)),
  file(unitPath('etcd.service'), etcdService(site)),
  file(kubeadmFile, masterConfiguration(site, node)),
  file('/etc/keepalived/keepalived.conf', keepalivedConf(site, node)),
  file('/etc/keepalived/check-api', keepalivedCheckScript(site, node), 0o755),
  file('/etc/haproxy/haproxy.cfg', haproxyCfg(site)),
];
