import { findProblemCauses } from '../../../shared/problems/find-causes.ts';
import type { Language } from '../../../shared/model/language.ts';
import { explainForUi, type Problem } from '../../../shared/problems/problem.ts';

/** A larger QR code is too dense to photograph from a screen. */
const maxBytes = { all: 800, line: 240 };

const truncate = (text: string, limit: number): string =>
  text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(limit)).read);

/** Summarises a failure for a QR code: the problem, the host, the known cause, and its log line or else the last lines. */
export function qrText(problem: Problem, language: Language): string {
  const { what, found } = explainForUi(problem, language);
  const [recognised] = findProblemCauses(problem);
  const lines = [
    ['Barque', problem.code, problem.host ?? [], recognised?.cause.id ?? []].flat().join(' '),
    what,
    ...(recognised === undefined ? (problem.evidence ?? []).slice(-2) : [recognised.line]),
    found,
  ];
  return truncate(lines.map((line) => truncate(line, maxBytes.line)).join('\n'), maxBytes.all);
}
