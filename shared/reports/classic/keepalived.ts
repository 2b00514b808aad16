import { layout } from '../../model/layout.ts';
import { apiPort, type NamedNode } from '../../spec/resolve.ts';
import type { ClassicSite } from './site.ts';

// The keepalived files of the classic (2018) manual procedure. They target keepalived 1.3, which CentOS 7 ships and which lacks
// many options that current clusters use.

/** The placeholder for the NIC if the spec names none; step 16 of the procedure replaces it. */
export const nicPlaceholder = 'CARD';

/** keepalived.conf: a master keeps the VIP as long as its API server is healthy. */
export const keepalivedConf = ({ vip }: ClassicSite, node: NamedNode): string => `global_defs {
    router_id ${node.hostname}
    script_user root
    enable_script_security
}

vrrp_script api {
    script "/etc/keepalived/check-api"
    interval 3
    fall 2
    rise 2
    weight 50
}

vrrp_instance api {
    state BACKUP
    interface ${node.interface ?? nicPlaceholder}
    virtual_router_id ${vip.routerId}
    priority 100
    advert_int 1
    virtual_ipaddress {
        ${vip.address}
    }
    track_script {
        api
    }
}
`;

/** keepalived's track script: checks the health of the local API server. */
export const keepalivedCheckScript = ({ spec }: ClassicSite, { nodeAddress }: NamedNode): string => `#!/bin/sh
exec curl --silent --fail --output /dev/null --max-time 2 \\
  --cacert ${layout.kubernetesPki}/ca.crt https://${nodeAddress}:${apiPort(spec)}/healthz
`;
