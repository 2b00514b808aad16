import { z } from 'zod';
import { isObject, type JsonObject } from '../../model/merge.ts';
import { parseFirstDocument } from '../../model/text/yaml-documents.ts';
import { json } from '../../model/scalars.ts';

const pod = z.looseObject({
  spec: z.looseObject({ containers: z.array(z.looseObject({ command: z.array(z.string()).default([]) })).min(1) }),
});

/** Parses the command-line flags in a static pod manifest; undefined if the text is not a pod. */
export function parseManifestFlags(manifest: string): ReadonlyMap<string, string> | undefined {
  const [container] = pod.safeParse(parseFirstDocument(manifest)).data?.spec.containers ?? [];
  if (container === undefined) return undefined;
  return new Map(
    container.command.slice(1).flatMap((argument) => {
      const [, name, value = 'true'] = /^--([a-z0-9-]+)(?:=(.*))?$/s.exec(argument) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );
}

/** Parses etcd's flags from its environment file: ETCD_CERT_FILE is --cert-file. */
export const parseEtcdEnvFlags = (text: string): ReadonlyMap<string, string> =>
  new Map(
    text.split('\n').flatMap((line) => {
      const [, name, value = ''] = /^ETCD_([A-Z_]+)=(.*)$/.exec(line) ?? [];
      return name === undefined ? [] : [[name.toLowerCase().replaceAll('_', '-'), value] as const];
    }),
  );

/** Parses a KubeletConfiguration; undefined if the text is not one. */
export function parseKubeletConfiguration(text: string): JsonObject | undefined {
  const { data } = json.safeParse(parseFirstDocument(text));
  return data !== undefined && isObject(data) && data['kind'] === 'KubeletConfiguration' ? data : undefined;
}
