import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import type { Machine } from '../machine/machine.ts';
import { parseYaml } from '../program/yaml.ts';
import type { InitialMember } from '../cluster/etcd.ts';

// Modelled on https://etcd.io/docs/v3.6/op-guide/configuration/ : each flag with its environment variable and default.

/** The settings that etcd was started with. */
export interface EtcdSettings {
  readonly name: string;
  readonly dataDir: string;
  readonly peerUrl: string;
  readonly clientUrl: string;
  readonly initial: readonly InitialMember[];
  readonly state: 'new' | 'existing';
  readonly token: string;
  /** Its serving certificate. */
  readonly certificate: string | undefined;
  readonly peerCertificate: string | undefined;
  readonly trustedCa: string | undefined;
  /** In bytes; undefined for etcd's default. */
  readonly quota: number | undefined;
}

/** The members that `--initial-cluster` names. */
export const parseInitialCluster = (text: string): InitialMember[] =>
  text.split(',').flatMap((part) => {
    const [, name, url] = /^([^=]+)=(https?:\/\/[^,]+)$/.exec(part) ?? [];
    return name === undefined || url === undefined ? [] : [{ name, url }];
  });

export function parseSettings(flags: ReadonlyMap<string, string>): EtcdSettings {
  const name = flags.get('name') ?? 'default';
  return {
    name,
    dataDir: flags.get('data-dir') ?? `/${name}.etcd`,
    peerUrl: flags.get('initial-advertise-peer-urls') ?? '',
    clientUrl: flags.get('advertise-client-urls') ?? '',
    initial: parseInitialCluster(flags.get('initial-cluster') ?? ''),
    state: flags.get('initial-cluster-state') === 'existing' ? 'existing' : 'new',
    token: flags.get('initial-cluster-token') ?? 'etcd-cluster',
    certificate: flags.get('cert-file'),
    peerCertificate: flags.get('peer-cert-file'),
    trustedCa: flags.get('trusted-ca-file'),
    quota: flags.has('quota-backend-bytes') ? Number(flags.get('quota-backend-bytes')) : undefined,
  };
}

/** The settings of an external etcd member, from its unit's EnvironmentFile; undefined if there is no such file. */
export function readUnitSettings(machine: Machine): EtcdSettings | undefined {
  const file = /^EnvironmentFile=-?(.+)$/m.exec(machine.unitText(layout.etcdUnit) ?? '')?.[1];
  const text = file === undefined ? undefined : machine.files.text(file.trim());
  if (text === undefined) return undefined;
  const lines = [...text.matchAll(/^ETCD_([A-Z_]+)=(.*)$/gm)];
  return parseSettings(
    new Map(lines.map(([, name = '', value = '']) => [name.toLowerCase().replaceAll('_', '-'), value.trim()])),
  );
}

const pod = z.object({ spec: z.object({ containers: z.tuple([z.object({ command: z.array(z.string()) })]) }) });

/** The manifest of a stacked member. */
export const etcdManifest = `${layout.staticPods}/etcd.yaml`;

/** The settings of a stacked member, from the command of its static pod; undefined if there is none. */
export function readPodSettings(machine: Machine): EtcdSettings | undefined {
  const parsed = pod.safeParse(parseYaml(machine.files.text(etcdManifest)));
  const [container] = parsed.data?.spec.containers ?? [];
  if (!container) return undefined;
  const flags = container.command.flatMap((word): [string, string][] => {
    const [, name, value] = /^--([a-z-]+)=(.*)$/s.exec(word) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value]];
  });
  return parseSettings(new Map(flags));
}
