// Reads a whole static pod manifest as the kubelet does. For single lines of one, see edited-settings.ts.
import { z } from 'zod';
import { parseFirstDocument } from './yaml-documents.ts';

/** A program's settings by flag name, without the dashes. */
export type Flags = ReadonlyMap<string, string>;

/** Parses `--name=value`, `--name value` and `--name`, after etcd's `ETCD_NAME=value`, which flags override. */
export function parseFlags(words: readonly string[]): Flags {
  const variables = words.flatMap((word) => {
    const [, name, value = ''] = /^ETCD_([A-Z_]+)=(.*)$/.exec(word) ?? [];
    return name === undefined ? [] : [[name.toLowerCase().replaceAll('_', '-'), value] as const];
  });
  const flags = words.flatMap((word, index) => {
    const [, name, value] = /^--([a-z0-9-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1] ?? '-';
    return name === undefined ? [] : [[name, value ?? (/^(-|ETCD_)/.test(next) ? 'true' : next)] as const];
  });
  return new Map([...variables, ...flags]);
}

export const withoutSlash = (path: string): string => path.replace(/\/$/, '');
export const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${withoutSlash(directory)}/`);

/** Translates paths in a container with these volumes to the host's. */
export const throughVolumes =
  (volumes: readonly { readonly source: string | undefined; readonly target: string }[]): StaticPod['hostPath'] =>
  (path) => {
    const [volume] = volumes.filter(({ target }) => isWithin(path, target)).sort((a, b) => b.target.length - a.target.length);
    if (volume?.source === undefined) return undefined;
    return withoutSlash(withoutSlash(volume.source) + path.slice(withoutSlash(volume.target).length));
  };

/** A container of a static pod. */
export interface StaticPod {
  readonly name: string;
  /** The names of the programs that its command may run; without a command, the name of its image. */
  readonly programs: readonly string[];
  readonly image: string;
  readonly flags: Flags;
  /** The host's paths that it mounts. */
  readonly mounts: readonly string[];
  /** Translates a path in the container to the host's; undefined if no volume of the host contains it. */
  readonly hostPath: (path: string) => string | undefined;
}

/** Go writes an empty list as null. */
const listOf = <T extends z.ZodType>(item: T) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
const pod = z.object({
  spec: z.object({
    containers: listOf(
      z.object({
        name: z.string().default(''),
        // simulated hosts that an earlier release saved have none
        image: z.string().default(''),
        command: listOf(z.string()),
        args: listOf(z.string()),
        env: listOf(z.object({ name: z.string(), value: z.unknown().optional() })),
        volumeMounts: listOf(z.object({ name: z.string(), mountPath: z.string() })),
      }),
    ),
    volumes: listOf(z.object({ name: z.string(), hostPath: z.object({ path: z.string() }).optional() })),
  }),
});

/** Parses a static pod's manifest; a text that is not a pod has no containers. */
export function parseStaticPod(manifest: string): StaticPod[] {
  const { containers = [], volumes = [] } = pod.safeParse(parseFirstDocument(manifest)).data?.spec ?? {};
  return containers.slice(0, 10).map(({ name, image, command, args, env, volumeMounts }) => {
    const mounts = volumeMounts.map((mount) => ({
      source: volumes.find((volume) => volume.name === mount.name)?.hostPath?.path,
      target: mount.mountPath,
    }));
    const isShell = /(^|\/)(ba)?sh$/.test(command[0] ?? '');
    const words = [...command, ...args].flatMap((word) => (isShell ? word.split(/[\s"';\\]+/) : [word]));
    const programs = command.length > 0 ? words : [image.replace(/(:[^:/@]*)?(@.*)?$/, ''), ...words];
    return {
      name,
      programs: programs.filter((word) => !word.startsWith('-')).map((word) => word.replace(/^.*\//, '')),
      image,
      flags: parseFlags([...env.map((variable) => `${variable.name}=${String(variable.value)}`), ...words]),
      mounts: mounts.flatMap(({ source }) => (source === undefined ? [] : [withoutSlash(source)])),
      hostPath: throughVolumes(mounts),
    };
  });
}

/** The member's container in the manifest that kubeadm wrote for a stacked etcd member. The site may have added sidecars. */
export const findEtcdContainer = (manifest: string): StaticPod | undefined =>
  parseStaticPod(manifest).find(({ flags }) => flags.has('initial-advertise-peer-urls'));
