import { exampleSpec } from '../../spec/example.ts';
import { parseSpec } from '../../spec/parse.ts';
import { buildClassicSite } from './site.ts';

/** The masters of the original procedure and two workers, of which one has its own SSH port. */
export const classicSpecText = exampleSpec('three-masters-one-worker').replace(
  /^.*worker01.*$/m,
  '$&\n  - { name: worker02, address: 192.168.2.22, port: 2222, roles: [worker] }',
);

export function parseClassicSite(text: string) {
  const parsed = parseSpec(text);
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  return buildClassicSite(parsed.spec);
}
