import { expect, test } from 'vitest';
import { ipvsName, parseIpvsServices } from './ipvs.ts';

const table = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  0A4D0005:192B rr 
  -> 0A4D000D:192B      Masq    1      4          0         
  -> 0A4D000B:192B      Masq    1      3          17        
TCP  0A4D0005:0050 wlc 
FWM  00000001 rr 
  -> C0A801FF:0000      Route   1      0          0         
`;

test('parses the real servers of each virtual service from the IPVS table', () => {
  const services = parseIpvsServices(table);
  expect(services.get(ipvsName({ address: '10.77.0.5', port: 6443 }))).toEqual(['10.77.0.13', '10.77.0.11']);
  expect(services.get(ipvsName({ address: '10.77.0.5', port: 80 }))).toEqual([]);
  expect(services.get('FWM  00000001')).toEqual(['192.168.1.255']);
});

test('a truncated IPVS table never yields a wrong real server', () => {
  const all = [...parseIpvsServices(table).values()].flat();
  for (let length = 0; length < table.length; length++)
    expect(all).toEqual(expect.arrayContaining([...parseIpvsServices(table.slice(0, length)).values()].flat()));
});
