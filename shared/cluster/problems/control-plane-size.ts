import type { LocalizedText } from '../../model/language.ts';

export type ControlPlaneSize = { masters: number; members?: number };

/** The members are named only if they are not the masters. */
export const controlPlaneSize = (masters: number, members: number): ControlPlaneSize =>
  members === masters || members === 0 ? { masters } : { masters, members };

export const describeSize = ({ masters, members }: ControlPlaneSize): LocalizedText => ({
  en: `${masters} master${masters === 1 ? '' : 's'}${members === undefined ? '' : ` and ${members} etcd member${members === 1 ? '' : 's'}`}`,
  zh: `${masters} 台 master${members === undefined ? '' : `，${members} 个 etcd 成员`}`,
});
