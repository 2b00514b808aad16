/** A fatal error of kubeadm: its output on stderr, and its exit status. */
export class Fatal extends Error {
  override readonly name = 'Fatal';
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}
