/** What a pod network or an add-on needs beyond Kubernetes' own requirements, at the version that Barque bundles. */
export interface Requirements {
  readonly kubernetes?: KubernetesRange;
  /** The oldest kernel: `4.18`. */
  readonly kernel?: string;
  /** The x86-64 microarchitecture level that its images are built for: 2 is x86-64-v2. */
  readonly cpuLevel?: 2 | 3 | 4;
}

/** Minor versions of Kubernetes (`1.31`), both ends included. */
export interface KubernetesRange {
  readonly min: string;
  /** Only where a newer version is known not to work. */
  readonly max?: string;
  /** Whether the component is known to fail outside the range, or is only unsupported upstream. */
  readonly outside: 'fails' | 'unsupported';
}
