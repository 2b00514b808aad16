import ipaddr from 'ipaddr.js';

function nthAddress(subnet: string, offset: number): string {
  const bytes = ipaddr.IPv4.networkAddressFromCIDR(subnet).toByteArray();
  const address = bytes.reduce((number, byte) => number * 256 + byte, 0) + offset;
  return [24, 16, 8, 0].map((bits) => Math.floor(address / 2 ** bits) % 256).join('.');
}

/** The ClusterIP of the `kubernetes` Service. */
export const apiServiceAddress = (serviceSubnet: string): string => nthAddress(serviceSubnet, 1);

/** The ClusterIP that kubeadm gives the DNS Service. */
export const clusterDns = (serviceSubnet: string): string => nthAddress(serviceSubnet, 10);
