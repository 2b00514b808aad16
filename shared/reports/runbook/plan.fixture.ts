import type { PlannedStep } from '../../contract/plans.ts';
import { certificate, document, secret } from '../../model/content.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import { nameOf } from '../../plan/resources/kind-of.ts';
import { releasedKindName } from '../../plan/resources/released-names.ts';

const digest = `sha256:${'a'.repeat(64)}`;
const step = (id: Step['id'], phase: Step['phase'], title: Step['title'], rest: Partial<Step>): Step => ({
  id,
  phase,
  title,
  host: id.split('/')[1] ?? '',
  needs: [],
  risk: 'reversible',
  skippable: false,
  resources: [],
  priority: 0,
  ...rest,
});

/** A plan with most kinds of resources, on two hosts of which one waits for the other. */
export const samplePlan: Plan = {
  cluster: 'demo',
  kubernetes: '1.34.4',
  steps: [
    step('prepare/m1', 'prepare', 'prepare', {
      resources: [
        { kind: 'directory', path: '/etc/barque', mode: 0o755 },
        { kind: 'hostname', hostname: 'm1' },
        { kind: 'text-block', path: '/etc/hosts', block: 'barque demo', lines: ['10.0.0.11 m1', "10.0.0.5 it's.api"] },
        { kind: 'swap-off' },
        { kind: 'module', name: 'br_netfilter' },
        { kind: 'sysctl', key: 'net.ipv4.ip_forward', value: '1' },
        { kind: 'sysctl', key: 'fs.inotify.max_user_instances', value: '8192', atLeast: true },
        { kind: 'absent', path: '/etc/barque/old' },
      ],
    }),
    step('runtime/m1', 'packages', 'runtime', {
      needs: ['prepare/m1'],
      resources: [
        { kind: 'binary', path: '/opt/barque/bin/runc', blob: { digest, size: 9, compression: 'gzip' }, installed: digest },
        { kind: 'link', path: '/usr/local/bin/kubectl', to: '/opt/barque/bin/kubectl', unlessPresent: true },
        { kind: 'file', path: '/etc/barque/containerd.toml', mode: 0o644, content: "root = '/data'\n" },
        { kind: 'service', unit: 'barque-containerd.service', started: true, watch: [] },
        { kind: 'no-service', unit: 'barque-old.service' },
      ],
    }),
    step('images/m1', 'images', 'images', {
      resources: [{ kind: 'images', images: [{ name: 'registry.k8s.io/pause:3.10', digest, blobs: [digest] }] }],
    }),
    step('certificates/m1', 'certificates', 'certificates', {
      resources: [
        { kind: 'file', path: '/etc/kubernetes/pki/ca.crt', mode: 0o644, content: document`${certificate('pki.ca.crt')}` },
        { kind: 'file', path: '/etc/kubernetes/pki/ca.key', mode: 0o600, content: document`${secret('pki.ca.key')}` },
      ],
    }),
    step('init/m1', 'control-plane', 'init', {
      needs: ['certificates/m1'],
      risk: 'irreversible',
      resources: [
        {
          kind: 'command',
          unit: 'kubeadm',
          argv: ['kubeadm', 'init', '--config', '/etc/barque/kubeadm.yaml'],
          done: ['test', '-f', '/etc/kubernetes/admin.conf'],
          timeoutSeconds: 600,
          undo: 'irreversible',
        },
      ],
    }),
    step('join/w1', 'workers', 'join', {
      needs: ['init/m1'],
      risk: 'irreversible',
      resources: [
        {
          kind: 'command',
          unit: 'kubeadm',
          argv: ['kubeadm', 'join', '--config', '/etc/barque/kubeadm.yaml'],
          done: ['cat', '/var/lib/kubelet/config.yaml'],
          donePrints: 'yes',
          inputs: [
            { kind: 'file', path: '/etc/barque/join.conf', mode: 0o644, content: document`token: ${secret('join', 'base64')}\n` },
          ],
          timeoutSeconds: 600,
          undo: 'irreversible',
        },
      ],
    }),
    step('flannel/m1', 'network', 'flannel', {
      needs: ['init/m1'],
      resources: [{ kind: 'manifest', path: '/etc/barque/manifests/flannel.yaml', content: 'kind: List\n' }],
    }),
    step('nodes-ready/m1', 'verify', 'nodes-ready', {
      needs: ['join/w1'],
      risk: 'read-only',
      resources: [
        {
          kind: 'health-check',
          check: { name: 'nodes-ready', nodes: ['m1', 'w1'].map((name) => ({ name, hostname: name })) },
          timeoutSeconds: 60,
        },
      ],
    }),
  ],
};

/** Diffs a plan against empty hosts; managed blocks get a short diff with hostile characters. */
export const diffAgainstEmptyHosts = ({ steps }: Plan): PlannedStep[] =>
  steps.map(({ id, phase, title, host, risk, resources }) => ({
    id,
    phase,
    title,
    host,
    risk,
    satisfied: false,
    changes: resources.map((resource) => ({
      what: nameOf(resource),
      kind: releasedKindName(resource.kind),
      differences: resource.kind === 'text-block' ? ['-10.0.0.11 old', '+```', '+10.0.0.11 m1 \u001b[31m'] : [],
      ...(resource.kind === 'command' ? { argv: [...resource.argv] } : {}),
    })),
  }));
