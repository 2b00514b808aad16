/** The limits of a spec and of a list of nodes. The handbook and docs/spec.md state them. */
export const limits = {
  /** Of a cluster: https://kubernetes.io/docs/setup/best-practices/cluster-large/ */
  nodes: 5000,
  specCharacters: 1_048_576,
  /** Of a list of nodes as text. */
  listCharacters: 2_097_152,
  /** Of the file of a spec or a list, in any encoding, and of a workbook. */
  fileBytes: 4_194_304,
} as const;
