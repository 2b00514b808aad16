import { load } from 'js-yaml';
import { z } from 'zod';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { specYaml } from '../../../shared/spec/parse.ts';
import type { Workspace } from './workspace.ts';

const specDocument = z.looseObject({ nodes: z.array(z.looseObject({ name: z.string() })) });

/**
 * Removes nodes that have left from the workspace's spec and draft, so that the next deployment does not add them again. The
 * operator's own spec file is not changed.
 */
export async function dropRows(workspace: Workspace, names: readonly string[]): Promise<void> {
  const stays = ({ name }: { readonly name: string }) => !names.includes(name);
  const document = specDocument.parse(load(specYaml(await workspace.readSpec())));
  if (!document.nodes.every(stays)) await workspace.keepSpec(yaml({ ...document, nodes: document.nodes.filter(stays) }));
  const draft = await workspace.readDraft();
  if (draft?.nodes.every(stays) === false) await workspace.keepDraft({ ...draft, nodes: draft.nodes.filter(stays) });
}
