import { blankFreeFormLines, isContainerdConfig, isFreeFormFile } from '../../../../shared/model/free-form-files.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { deferContainerdValues, listFreeFormValues } from '../../../../shared/spec/free-form.ts';
import { parseSpec } from '../../../../shared/spec/parse.ts';
import { listInlineSecrets } from '../../workspace/inline-secrets.ts';
import { mask, masked } from '../../workspace/journal/mask.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { Redactor } from '../support/redact.ts';
import { redactPrivateKeys } from '../support/redact-patterns.ts';
import { redactStream } from './redact-stream.ts';
import type { ArchiveFile } from './zip.ts';
import { formatContent } from '../../../../shared/model/content.ts';
import { readRunRequest } from '../../workspace/journal/run-request.ts';

export interface Blanker {
  readonly file: (file: ArchiveFile) => ArchiveFile;
  readonly journal: (content: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/**
 * Blanks what the operator's own texts may bring into an export without keys: the values of charts and of `merge`, and private
 * keys in comments, hooks and manifests. Earlier releases have left such values in the hosts' files and in journals.
 */
export async function createBlanker(workspace: Workspace, spec: ClusterSpec): Promise<Blanker> {
  const specs = [spec, ...(await readFormerSpecs(workspace))];
  const maskEvident = mask(await listInlineSecrets(workspace, ...specs));
  const blank = (path: string, text: string): string => {
    if (path === 'cluster.yaml') return blankSpec(text);
    const hostPath = path.replace(/^hosts\/[^/]+/, '');
    if (isContainerdConfig(hostPath)) return maskEvident(formatContent(deferContainerdValues(hostPath, text, specs)));
    return maskEvident(isFreeFormFile(hostPath) ? blankFreeFormLines(hostPath, text.split('\n'), masked).join('\n') : text);
  };
  return {
    file: ({ path, content }) =>
      /^(cluster\.yaml$|hosts\/)/.test(path)
        ? { path, content: Buffer.from(redactPrivateKeys(blank(path, new TextDecoder().decode(content)))) }
        : { path, content },
    journal: (content) => redactStream(content, maskEvident),
  };
}

async function readFormerSpecs(workspace: Workspace): Promise<ClusterSpec[]> {
  const texts = new Set<string>();
  // a damaged request must not prevent a hand-over
  for (const run of await workspace.runs()) texts.add((await readRunRequest(workspace, run).catch(() => undefined))?.spec ?? '');
  return [...texts].map((text) => parseSpec(text, 'stored')).flatMap((parsed) => ('spec' in parsed ? [parsed.spec] : []));
}

/** A spec without free-form values keeps its comments. */
function blankSpec(text: string): string {
  const parsed = parseSpec(text, 'stored');
  return 'spec' in parsed && listFreeFormValues(parsed.spec).length === 0 ? text : new Redactor().spec(text);
}
