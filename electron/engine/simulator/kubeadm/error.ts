/** A fatal error of kubeadm: its output on stderr, and its exit status. */
export class KubeadmError extends Error {
  override readonly name = 'KubeadmError';
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}
