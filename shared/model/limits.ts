/** The size limits of a spec and of a node list. They are documented in docs/reference/requirements.md and docs/spec.md. */
export const limits = {
  /** Nodes per cluster: https://kubernetes.io/docs/setup/best-practices/cluster-large/ */
  nodes: 5000,
  specCharacters: 1_048_576,
  /** The length of a node list as text. */
  listCharacters: 2_097_152,
  /** The size of a spec or node list file in any encoding, or of an Excel workbook. */
  fileBytes: 4_194_304,
} as const;
