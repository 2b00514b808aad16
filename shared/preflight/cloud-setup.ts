import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/** The symlinks that enable nm-cloud-setup's units. */
const links = [
  '/etc/systemd/system/NetworkManager.service.wants/nm-cloud-setup.service',
  '/etc/systemd/system/timers.target.wants/nm-cloud-setup.timer',
];

/** Warns of nm-cloud-setup: on Red Hat family cloud images, its routing rules hide the routes to pods (rancher/rke2#1053). */
export const cloudSetup: HostCheck = {
  id: 'cloud-setup',
  name: { en: 'nm-cloud-setup', zh: 'nm-cloud-setup' },
  needs: { paths: links },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, identity, facts: { present: existingPaths } }) => {
      const units = links.filter((link) => existingPaths.includes(link)).map((link) => link.slice(link.lastIndexOf('/') + 1));
      // only existing nodes have a recorded identity
      const isNewNode = identity === undefined;
      return isNewNode && units.length > 0 ? [warning(problem('check.cloud-setup', { units }, { host }))] : [];
    }),
  remedy: () => ['systemctl disable nm-cloud-setup.service nm-cloud-setup.timer && systemctl reboot'],
};
