/**
 * The name of Keepalived's image without a tag. The image is built with the bundle (docs/decisions/keepalived-image.md).
 */
export const repository = 'docker.io/barque/keepalived';
