import { spawnSync } from 'node:child_process';
import { loadAll } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { layersCommand } from '../../shared/cluster/health/pod-network-layers.ts';
import { testPodManifest } from '../../shared/cluster/health/pod-network.ts';

const command = z.tuple([z.literal('sh'), z.literal('-c'), z.string()]);
const daemonSet = z.object({
  spec: z.object({ template: z.object({ spec: z.object({ containers: z.tuple([z.object({ command })]) }) }) }),
});
const [pod] = daemonSet.parse(loadAll(testPodManifest(['m1'], 'busybox:1', 'cluster.local')).at(-1)).spec.template.spec
  .containers;
const [, , script] = pod.command;

/** Runs a part of the pod network test's script in this machine's shell. */
const sh = (args: readonly string[], input: string) => spawnSync('sh', args, { input, encoding: 'utf8' });

describe('the script of the pod network test', () => {
  test('is a valid shell script', () => {
    expect(sh(['-n'], script)).toMatchObject({ status: 0, stderr: '' });
  });

  test.each([
    ['passes if every packet arrives', 1_000_000, 'proven\n'],
    ['fails if MTU-sized packets are lost', 1400, 'failed: 10.244.1.2 service\n'],
    ['fails if only full-size jumbo frames are lost', 8948, 'failed: 10.244.1.2 service\n'],
  ])('%s', (_, bytes, expected) => {
    const network = `WANTED=1
      mkdir() { false; }; touch() { :; }; sleep() { exit; }
      nslookup() { echo Name: peers; echo Address: 10.244.1.2; }
      timeout() { shift; "$@"; }; wget() { [ \${#page} -ge ${bytes} ] || echo "$page"; }
    `;
    expect(sh(['-c', network + script], '').stdout).toBe(expected);
  });

  test('does not wait for a cached DNS answer to expire', () => {
    const network = `WANTED=1 PEERS='cached fresh'
      mkdir() { false; }; touch() { exit; }; sleep() { [ $((slept += 1)) -lt 10 ] || exit; }
      nslookup() { [ "$1" = cached ] || { echo Name: peers; echo Address: 10.244.1.2; }; }
      timeout() { shift; "$@"; }; wget() { echo "$page"; }
    `;
    expect(sh(['-c', network + script], '').stdout).toBe('failed: dns:0/1\n'.repeat(3));
  });

  // output of busybox's nslookup in its newer and older format: first the server, then the addresses of the name
  const newer = `Server:		10.96.0.10
Address:	10.96.0.10:53

Name:	peers.barque-proof.svc.cluster.local
Address: 10.244.1.2
Name:	peers.barque-proof.svc.cluster.local
Address: 10.244.2.2
Name:	peers.barque-proof.svc.cluster.local
Address: 10.244.2.2
`;
  const older = `Server:    10.96.0.10
Address 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local

Name:      peers.barque-proof.svc.cluster.local
Address 1: 10.244.1.2 10-244-1-2.peers.barque-proof.svc.cluster.local
Address 2: 10.244.2.2 10-244-2-2.peers.barque-proof.svc.cluster.local
`;
  test.each([
    ['newer', newer],
    ['older', older],
  ])("finds each pod's address once in the %s output format of nslookup", (_, answer) => {
    const answers = script.slice(0, script.indexOf('\n}\n') + 3);
    expect(sh(['-c', `${answers}answers`], answer).stdout).toBe('10.244.1.2\n10.244.2.2\n');
  });
});

describe('the script that tries the layers of the pod network', () => {
  const pods = [{ name: 'proof-1', node: 'm1', addresses: ['10.244.1.2', 'fd00::2'], isReady: false }];
  const [, , layersScript = '', ...args] = layersCommand({ pods, clusterIps: ['10.96.4.7', 'fd01::7'] });
  const names = ['page.', 'page-v6.', 'peers-3.'];

  test.each([
    ['a sound network', 'none', 2, []],
    ['nothing that answers', '*', 0, ['pod-to-pod 10.244.1.2', 'pod-to-pod fd00::2']],
    ['no IPv6 between pods', 'http://?fd*', 2, ['pod-to-pod fd00::2']],
    ['no Service, and therefore no DNS', '*10.96.*', 0, ['service 10.96.4.7']],
    ['no IPv6 Service', '"http://[fd01::7]:8080/"', 2, ['service fd01::7']],
    ['no DNS', 'none', 0, names.map((name) => `dns ${name}`)],
    ['a DNS answer that lacks a pod', 'none', 1, ['dns peers-3.']],
  ])('with %s', (_, lostUrls, addresses, expected) => {
    const network = `WANTED=2 SERVICE=page. SERVICE_V6=page-v6. PEERS='peers. peers-3.'
      timeout() { shift; "$@"; }
      wget() { case $4 in ${lostUrls}) ;; *) echo "$page" ;; esac; }
      nslookup() { echo Address: 10.96.0.10:53; for n in $(seq ${addresses}); do echo "Name: $1"; echo "Address: 10.244.1.$n"; done; }
    `;
    const { status, stdout, stderr } = sh(['-c', network + layersScript, ...args], '');
    expect([status, stderr, stdout.split('\n').filter(Boolean).sort()]).toEqual([0, '', expected.toSorted()]);
  });
});
