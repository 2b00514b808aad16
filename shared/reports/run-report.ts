import type { Language } from '../model/language.ts';
import type { RunState } from '../operations/run/state.ts';
import type { DocumentTime } from './local-time.ts';
import type { Svg } from './topology/svg.ts';

export type ReportFile = readonly [name: string, text: string];

/**
 * The report of a single run. The latest one is also a section of the cluster's report and of the delivery document.
 */
export interface RunReport {
  /** Whether a run has results for this report. */
  readonly hasResults: (run: RunState) => boolean;
  readonly files: (run: RunState, generatedAt: DocumentTime) => ReportFile[];
  /** The texts that do not depend on a run. `columns` has the heading of each key of a row. */
  readonly messages: Readonly<Record<Language, { title: string; method: string; columns: Readonly<Record<string, string>> }>>;
  /** The loop tag for the rows in Word templates, and the relative widths of their columns. */
  readonly table: { readonly tag: string; readonly widths: readonly number[] };
  readonly content: (run: RunState, generatedAt: DocumentTime, language: Language) => RunReportContent;
}

export interface RunReportContent {
  readonly summary: string;
  readonly rows: readonly { readonly cells: Readonly<Record<string, string>>; readonly timeline: Svg }[];
  readonly findings: readonly string[];
  /** The summary, rows and findings as Markdown, without a heading. */
  readonly paragraphs: readonly string[];
}
