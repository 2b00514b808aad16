import { load } from 'js-yaml';
import { z } from 'zod';
import { isObject, type JsonObject } from '../../model/merge.ts';
import { json } from '../../model/scalars.ts';

const pod = z.looseObject({
  spec: z.looseObject({ containers: z.array(z.looseObject({ command: z.array(z.string()).default([]) })).min(1) }),
});

/** The flags that a static pod's program is started with; undefined if the text is no pod. */
export function flagsOf(manifest: string): ReadonlyMap<string, string> | undefined {
  const [container] = pod.safeParse(parsed(manifest)).data?.spec.containers ?? [];
  if (container === undefined) return undefined;
  return new Map(
    container.command.slice(1).flatMap((word) => {
      const [, name, value = 'true'] = /^--([a-z0-9-]+)(?:=(.*))?$/s.exec(word) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );
}

/** The same from etcd's environment: ETCD_CERT_FILE is --cert-file. */
export const flagsInEnvironment = (text: string): ReadonlyMap<string, string> =>
  new Map(
    text.split('\n').flatMap((line) => {
      const [, name, value = ''] = /^ETCD_([A-Z_]+)=(.*)$/.exec(line) ?? [];
      return name === undefined ? [] : [[name.toLowerCase().replaceAll('_', '-'), value] as const];
    }),
  );

/** A KubeletConfiguration; undefined if the text is none. */
export function kubeletConfigurationOf(text: string): JsonObject | undefined {
  const { data } = json.safeParse(parsed(text));
  return data !== undefined && isObject(data) && data['kind'] === 'KubeletConfiguration' ? data : undefined;
}

function parsed(text: string): unknown {
  try {
    return load(text);
  } catch {
    return undefined;
  }
}
