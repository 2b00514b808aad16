/** The image registry that simulated ("practice") hosts can reach: plain HTTP, with one project and one robot account. */
export const practiceRegistry = {
  address: 'registry.practice',
  port: 80,
  project: 'k8s',
  user: 'robot',
  password: 'practice',
} as const;
export type PracticeRegistry = typeof practiceRegistry;
