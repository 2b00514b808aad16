import { layout, unitPath } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import * as all from '../firewalls.ts';
import type { Firewall, Rule } from './firewall.ts';

const directory = `${layout.config}/firewall`;
export const firewallPaths = {
  /** The rules to allow, one per line. */
  rules: `${directory}/rules`,
  script: `${directory}/open.sh`,
  /** The rules that Barque added, in one file per firewall. */
  added: `${layout.state}/firewall`,
} as const;
export const firewallUnit = 'barque-firewall.service';

/** The host firewalls in which Barque can open ports. */
export const firewalls: readonly Firewall[] = Object.values(all);

/**
 * Makes a host's running firewalls allow these rules, now and after each restart, and removes Barque's obsolete rules.
 */
export function firewallResources(running: readonly string[], rules: readonly Rule[]): Resource[] {
  const active = firewalls.filter(({ id }) => running.includes(id));
  if (active.length === 0) return [];
  const { rules: rulesFile, script } = firewallPaths;
  const unit = unitPath(firewallUnit);
  return [
    { kind: 'file', path: rulesFile, mode: 0o644, content: rules.map((rule) => `${rule}\n`).join('') },
    { kind: 'file', path: script, mode: 0o644, content: openScript(active) },
    { kind: 'file', path: unit, mode: 0o644, content: openUnit(active) },
    {
      kind: 'service',
      unit: firewallUnit,
      started: true,
      watch: [rulesFile, script, unit],
      // the readiness probe
      readinessProbe: { argv: ['sh', script, 'check'], restart: true, timeoutSeconds: 60 },
    },
  ];
}

/**
 * Rules are added before others are removed, and each is recorded before it is added, so that Barque's rules are always known.
 * In the script, `ours` is the file that records them, and `over` lists the obsolete ones.
 */
export const openScript = (
  active: readonly Firewall[],
): string => `# Lets the cluster's traffic through this host's firewalls: each line of \`rules\`, and nothing else that was added here before.
# With \`check\` it changes nothing, and exits 0 if all of it is there.
LC_ALL=C
export LC_ALL
cd ${directory} || exit
added=${firewallPaths.added}

${active.map(({ functions }) => functions).join('\n')}
for firewall in ${active.map(({ id }) => id).join(' ')}; do
  ours=$added/$firewall
  missing=$("missing_$firewall" <rules | sort -u)
  if [ "\${1-}" = check ]; then
    [ -z "$missing" ] || exit 1
    continue
  fi
  if [ -n "$missing" ]; then
    mkdir -p "$added" && printf '%s\\n' "$missing" >>"$ours" && printf '%s\\n' "$missing" | "add_$firewall" || exit
  fi
  [ -f "$ours" ] || continue
  over=$(sort -u "$ours" | grep -vxFf rules)
  [ -z "$over" ] || printf '%s\\n' "$over" | "drop_$firewall" || exit
  sort -u "$ours" | grep -xFf rules >"$ours.new"
  mv -f "$ours.new" "$ours"
done
`;

/** The unit reapplies the rules whenever the firewall restarts or reloads. */
function openUnit(active: readonly Firewall[]): string {
  const units = active.flatMap(({ units }) => units).join(' ');
  return `[Unit]
Description=Lets the cluster's traffic through the firewall (Barque)
After=${units}
PartOf=${units}
ReloadPropagatedFrom=${units}
RequiresMountsFor=${layout.state}

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh ${firewallPaths.script}
ExecReload=/bin/sh ${firewallPaths.script}

[Install]
WantedBy=multi-user.target ${units}
`;
}
