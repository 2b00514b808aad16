/**
 * The name of the image with Keepalived, HAProxy and NGINX, without a tag. It is built with the bundle (docs/decisions/keepalived-image.md).
 */
export const repository = 'docker.io/barque/keepalived';
