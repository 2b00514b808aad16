/** Identifies an etcd member by its node's host name and its peer address. The member id is looked up on demand. */
export interface EtcdMemberName {
  readonly name: string;
  readonly address: string;
}

/** The peer URL of the member at an address. */
export const etcdPeerUrl = (address: string): string => `https://${address}:2380`;
