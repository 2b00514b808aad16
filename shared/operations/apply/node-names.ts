import type { LocalizedText } from '../../model/language.ts';

const maxListed = 5;

/** Says which nodes Kubernetes will know by another name than the spec does: it uses their host names. */
export function nodeNameNotes(joining: readonly { readonly name: string; readonly hostname: string }[]): LocalizedText[] {
  const pairs = joining.filter(({ name, hostname }) => name !== hostname).map(({ name, hostname }) => `${name} → ${hostname}`);
  const listed = [...pairs.slice(0, maxListed), ...(pairs.length > maxListed ? [`… (${pairs.length})`] : [])];
  if (pairs.length === 0) return [];
  return [
    {
      en: `Kubernetes uses host names as node names, so the names in kubectl will differ from the spec: ${listed.join(', ')}.`,
      zh: `Kubernetes 以主机名作为节点名，因此 kubectl 中显示的名称会有所不同：${listed.join('、')}。`,
    },
  ];
}
