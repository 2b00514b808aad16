import { formatContent } from '../../model/content.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import { etcdEnvironment } from '../../templates/etcd.ts';
import { type ClassicSite, versions } from './site.ts';

// etcd's files in the manual Kubernetes 1.10 ("classic") procedure, which Barque documents but does not run.

/** /etc/etcd.env, without settings that etcd 3.1 does not know: it would warn about each. */
export const etcdSettings = ({ spec, nodes }: ClassicSite, node: NamedNode): string =>
  formatContent(etcdEnvironment({ spec, nodes, cluster: spec.name }, node, versions.etcd)).replace(
    /^ETCD_(EXPERIMENTAL_\w+|LISTEN_METRICS_URLS)=.*\n/gm,
    '',
  );

/** etcd's systemd unit. With Type=notify, `systemctl start` on the first member would block until a second member runs. */
export const etcdService = ({ spec }: ClassicSite): string => `[Unit]
Description=etcd
After=network-online.target
Wants=network-online.target

[Service]
EnvironmentFile=${etcdFiles(spec).environment}
ExecStart=/usr/bin/etcd
Type=simple
Restart=always
RestartSec=5
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
`;
