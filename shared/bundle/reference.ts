/** An image name, split into its parts. */
export interface ImageReference {
  readonly host: string;
  readonly repository: string;
  readonly tag: string;
}

/** Names without a host belong to Docker's own registry. */
const hub = 'docker.io';

/**
 * Parses an image name such as `registry.k8s.io/pause:3.10`, `localhost:5000/a/b` or `busybox` as Docker and containerd do. A
 * missing tag means `latest`. Undefined if it is not a valid name.
 */
export function parseImageReference(text: string): ImageReference | undefined {
  const [, name = '', tag = 'latest'] = /^(.+?)(?::([A-Za-z0-9_][A-Za-z0-9._-]{0,127}))?$/.exec(text) ?? [];
  const slash = name.indexOf('/');
  const first = slash < 0 ? '' : name.slice(0, slash);
  const hasHost = first.includes('.') || first.includes(':') || first === 'localhost';
  const host = hasHost ? first : hub;
  const rest = hasHost ? name.slice(slash + 1) : name;
  const repository = host === hub && !rest.includes('/') ? `library/${rest}` : rest;
  const component = '[a-z0-9]+(?:[._-]+[a-z0-9]+)*';
  if (!new RegExp(`^${component}(?:/${component})*$`).test(repository) || !/^[a-z0-9.-]+(:\d{1,5})?$/.test(host))
    return undefined;
  return { host, repository, tag };
}

/** The full name, as containerd stores it. */
export const formatImageReference = ({ host, repository, tag }: ImageReference): string => `${host}/${repository}:${tag}`;
