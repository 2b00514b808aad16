/** An operator's connection to a host, which holds the lease and ends it. */
export interface Link {
  readonly open: boolean;
}

/** The holder of a host's lease. */
export interface HeldLease {
  readonly owner: string;
  readonly run: string;
  readonly who: string;
  readonly link: Link;
}
