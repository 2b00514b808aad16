import { layout } from '../model/layout.ts';
import type { ClusterSpec } from './cluster-spec.ts';

interface CertificateFiles {
  readonly certificate: string;
  readonly key: string;
}

/** The file names of an external etcd member. */
export interface EtcdFiles {
  readonly directory: string;
  /** The CA certificate. */
  readonly ca: string;
  readonly server: CertificateFiles;
  readonly peer: CertificateFiles;
  /** The client certificate of API servers and etcdctl. */
  readonly client: CertificateFiles;
  /** The environment file of the unit. */
  readonly environment: string;
}

const certificateLayout = (directory: string, crt: string, key: string): Omit<EtcdFiles, 'environment'> => {
  const pair = (name: string): CertificateFiles => ({
    certificate: `${directory}/${name}${crt}`,
    key: `${directory}/${name}${key}`,
  });
  return { directory, ca: `${directory}/ca${crt}`, server: pair('server'), peer: pair('peer'), client: pair('client') };
};

const layouts: Record<ClusterSpec['etcd']['files'], EtcdFiles> = {
  standard: { ...certificateLayout(layout.etcdPki, '.crt', '.key'), environment: '/etc/etcd/etcd.env' },
  classic: { ...certificateLayout(`${layout.kubernetesPki}/etcd`, '.pem', '-key.pem'), environment: '/etc/etcd.env' },
};

export const etcdFiles = ({ etcd }: Pick<ClusterSpec, 'etcd'>): EtcdFiles => layouts[etcd.files];
