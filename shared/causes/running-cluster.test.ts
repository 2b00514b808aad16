import { expect, it } from 'vitest';
import { selectMessages } from '../model/front-end-message.ts';
import { findCauses } from './recognise.ts';
import { recogniseFirstCause } from './recognised.fixture.ts';

const pem = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const config = '/var/lib/kubelet/config.yaml';
const loading = `"command failed" err="failed to load kubelet config file, path: ${config}, error: failed to load Kubelet config file ${config}, error`;
const noBootstrap =
  'failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory';

const lostFiles: [log: string, cause: string[]][] = [
  [
    `${loading} failed to read kubelet config file \\"${config}\\", error: open ${config}: no such file or directory"`,
    ['config-missing'],
  ],
  [`${loading} kubelet config file \\"${config}\\" was empty"`, ['config-damaged']],
  [`${loading} failed to decode: yaml: control characters are not allowed"`, ['config-damaged']],
  [`${loading} failed to decode: Object 'Kind' is missing in 'address: 0.0.0.0'"`, ['config-damaged']],
  [
    `unable to read existing bootstrap client config from /etc/kubernetes/kubelet.conf: invalid configuration: [unable to read client-key ${pem} for default-auth]\n${noBootstrap}`,
    ['client-certificate-gone'],
  ],
  [
    `failed to run Kubelet: could not convert data from \\"${pem}\\" into cert/key pair: tls: failed to find any PEM data`,
    ['client-certificate-gone'],
  ],
  [
    `part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2025-02-03 06:00:00 +0000 UTC\n${noBootstrap}`,
    ['client-certificate-expired', '2025-02-03'],
  ],
  [
    'Part of the existing bootstrap client certificate is expired: 2020-02-03 06:00:00 +0000 UTC',
    ['client-certificate-expired', '2020-02-03'],
  ],
  [noBootstrap, ['kubeconfig-unusable']],
  [
    'failed to run Kubelet: invalid kubeconfig: invalid configuration: no configuration has been provided',
    ['kubeconfig-unusable'],
  ],
  [
    'failed to construct kubelet dependencies: unable to load client CA file /etc/kubernetes/pki/ca.crt: data does not contain any valid RSA or ECDSA certificates',
    ['client-ca-gone', '/etc/kubernetes/pki/ca.crt'],
  ],
  [
    `"Could not process manifest file" err="/etc/kubernetes/manifests/etcd.yaml: couldn't parse as pod(Object 'Kind' is missing in 'null'), please check config file"`,
    ['manifest-damaged', '/etc/kubernetes/manifests/etcd.yaml'],
  ],
  [
    'Failed to create pod sandbox: open /etc/barque/resolv.conf: no such file or directory',
    ['resolver-file-gone', '/etc/barque/resolv.conf'],
  ],
];

it.each<[string, string[]]>([
  ...lostFiles,
  ['F0304 10:00:00.1 77 server.go:156] unknown flag: --allow-privileged', ['unknown-flag', 'allow-privileged']],
  [
    'Error: unknown flag: --insecure-port\nback-off 10s restarting failed container=kube-apiserver',
    ['unknown-flag', 'insecure-port'],
  ],
  ['unknown\u00a0flag:\u00a0--port', ['unknown-flag', 'port']],
  ['flag provided but not defined: -enable-v2', ['unknown-flag', 'enable-v2']],
  [
    'invalid argument "TTLAfterFinished=true" for "--feature-gates" flag: unrecognized feature gate: TTLAfterFinished',
    ['unknown-gate', 'TTLAfterFinished'],
  ],
  ['invalid argument "Old=true" for "--feature-gates" flag: unrecognized key: Old', ['unknown-gate', 'Old']],
  [
    'featureGates: Invalid value: {"IPv6DualStack":true}: IPv6DualStack is not a valid feature name.',
    ['unknown-gate', 'IPv6DualStack'],
  ],
  ['cannot set feature gate KMSv2 to false, feature is locked to true', ['locked-gate', 'KMSv2', 'true']],
  ['err="enable-admission-plugins plugin \\"PodSecurityPolicy\\" is unknown"', ['unknown-admission-plugin', 'PodSecurityPolicy']],
  [
    `err="failed to validate nodeIP: node IP: \\"10.0.0.7\\" not found in the host's network interfaces"`,
    ['address-not-here', '10.0.0.7'],
  ],
  [`failed to validate nodeIP: Node IP: "10.0.0.7" not found in the host's network interfaces`, ['address-not-here', '10.0.0.7']],
  [
    '"Could not open resolv conf file." err="open /etc/pod-dns: no such file or directory"',
    ['resolver-file-gone', '/etc/pod-dns'],
  ],
  [
    'GeneratePodSandboxConfig failed: open /etc/resolv.conf: no such file or directory',
    ['resolver-file-gone', '/etc/resolv.conf'],
  ],
  ['[ERROR] plugin/errors: 2 git.corp. AAAA: read udp 10.244.0.3:5353->10.9.0.2:53: i/o timeout', ['upstream-dns', '10.9.0.2']],
  [
    '[ERROR] 2 git.corp. A: unreachable backend: read udp 10.244.0.3:5353->10.9.0.2:53: read: no route to host',
    ['upstream-dns', '10.9.0.2'],
  ],
  ['[ERROR] plugin/errors: 2 git.corp. A: dial tcp 10.9.0.2:53: i/o timeout', ['upstream-dns', '10.9.0.2']],
  ['[ERROR] plugin/errors: 2 git.corp. A: dial udp [fd00::53]:53: connect: network is unreachable', ['upstream-dns', 'fd00::53']],
  ['failed to garbage collect required amount of images. Wanted to free 512 bytes, but freed 0 bytes', ['images-not-freed']],
  [
    'KubeletHasDiskPressure\nFailed to garbage collect required amount of images. Attempted to free 512 bytes',
    ['images-not-freed'],
  ],
  ["Insufficient free disk space on the node's image filesystem (91% of 40.0 GiB used).", ['images-not-freed']],
  ['0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.\ncontext deadline exceeded', ['claim-unbound']],
  ['pod has unbound PersistentVolumeClaims (repeated 2 times)', ['claim-unbound']],
  ['FailedBinding: no persistent volumes available for this claim and no storage class is set', ['claim-unbound']],
  [
    'storageclass.storage.k8s.io "fast" not found\npod has unbound immediate PersistentVolumeClaims',
    ['storage-class-missing', 'fast'],
  ],
])('recognises the failure cause %s', (log, cause) => {
  expect(recogniseFirstCause(log)).toEqual(cause);
});

it.each([
  'Flag --pod-infra-container-image has been deprecated, will be removed in a future release',
  'Setting GA feature gate KMSv2=true. It will be removed in a future release.',
  `"Loading cert/key pair" filePath="${pem}"`,
  '"Unable to read config path" err="path does not exist, ignoring" path="/etc/kubernetes/manifests"',
  'open /var/lib/barque/containerd/io.containerd.grpc.v1.cri/sandboxes/ab12/resolv.conf: no such file or directory',
  'lookup db on 10.96.0.10:53: read udp 10.244.1.9:4000->10.96.0.10:53: i/o timeout',
  'waiting for first consumer to be created before binding',
])('finds no failure cause in %s', (line) => {
  expect(recogniseFirstCause(line)).toEqual([]);
});

it.each(lostFiles)('recommends `barque repair` for %s', (log) => {
  const [{ cause, captures } = expect.unreachable()] = findCauses(log.split('\n'));
  const [en, zh] = [cause.messages.en(...captures), cause.messages.zh(...captures)];
  expect(selectMessages('cli', en.remedies).join()).toContain('`barque repair`');
  expect(selectMessages('ui', zh.remedies).join()).toContain('“修复”');
  expect(en.what).not.toContain('not joined');
});
