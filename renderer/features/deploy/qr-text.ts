import { causesOf } from '../../../shared/problems/cause-of.ts';
import type { Language } from '../../../shared/model/language.ts';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';

/** In bytes: a code with more is too fine for a photograph of a screen. */
const most = { all: 800, line: 240 };

const cut = (text: string, bytes: number): string =>
  text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytes)).read);

/** A failure in few enough bytes for a QR code: what, where, the known cause, and the line that tells it or else the last ones. */
export function qrText(problem: Problem, language: Language): string {
  const { what, found } = explainInWindow(problem, language);
  const [known] = causesOf(problem);
  const lines = [
    ['Barque', problem.code, problem.host ?? [], known?.cause.id ?? []].flat().join(' '),
    what,
    ...(known === undefined ? (problem.evidence ?? []).slice(-2) : [known.line]),
    found,
  ];
  return cut(lines.map((line) => cut(line, most.line)).join('\n'), most.all);
}
