/** The answer to a request; by default empty and successful. */
export interface Said {
  readonly status?: number;
  readonly output?: string | Buffer;
  readonly errors?: string;
}
