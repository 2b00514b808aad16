import { layout } from '../model/layout.ts';
import type { EtcdFiles, HostLayout } from '../model/host-layout.ts';
import type { ClusterSpec } from './cluster-spec.ts';

const certificateLayout = (directory: string, crt: string, key: string): Omit<EtcdFiles, 'environment'> => {
  const pair = (name: string): EtcdFiles['server'] => ({
    certificate: `${directory}/${name}${crt}`,
    key: `${directory}/${name}${key}`,
  });
  return { directory, ca: `${directory}/ca${crt}`, server: pair('server'), peer: pair('peer'), client: pair('client') };
};

/** The file locations for each value of the spec's `etcd.files`. */
const layouts: Record<ClusterSpec['etcd']['files'], EtcdFiles> = {
  standard: { ...certificateLayout(layout.etcdPki, '.crt', '.key'), environment: '/etc/etcd/etcd.env' },
  classic: { ...certificateLayout(`${layout.kubernetesPki}/etcd`, '.pem', '-key.pem'), environment: '/etc/etcd.env' },
};

/** The files of an external etcd member that Barque installs. */
export const etcdFiles = ({ etcd }: Pick<ClusterSpec, 'etcd'>): EtcdFiles => layouts[etcd.files];

/** The files of the external etcd member on a host. */
export const etcdFilesOn = (spec: Pick<ClusterSpec, 'etcd'>, { externalEtcd }: HostLayout): EtcdFiles =>
  externalEtcd ?? etcdFiles(spec);
