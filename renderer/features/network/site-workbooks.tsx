import { Button } from '@mantine/core';
import { withDetectedIpv6 } from '../../../shared/cluster/dual-stack.ts';
import { withFrozenDefaults } from '../../../shared/cluster/frozen-defaults.ts';
import type { Input } from '../../../shared/contract/engine-api.ts';
import { buildAllowlist, allowlistSheet } from '../../../shared/reports/allowlist.ts';
import { connectionSheet } from '../../../shared/reports/connections.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';

type Sheet = Input<'documents.workbook'>['sheets'][number];

/** Buttons that save workbooks for the customer's IT staff: the ports for firewalls, and an allowlist for security agents. */
export function SiteWorkbookButtons({ spec }: { readonly spec: ClusterSpec | undefined }) {
  const messages = useMessages(networkMessages);
  const language = useLanguage();
  const manifest = useCluster(({ bundle }) => (bundle.state === 'open' ? bundle.manifest : undefined));
  const [hosts, record] = [useCluster((state) => state.hosts), useCluster((state) => state.record)];
  const withIpv6 = (entered: ClusterSpec): ClusterSpec => {
    const facts = [...hosts].flatMap(([name, host]) => (host.state === 'probed' ? [[name, host.facts] as const] : []));
    return withDetectedIpv6(withFrozenDefaults(entered, record), new Map(facts));
  };
  return (
    <div className="fields pairs">
      <SaveSheet
        file="ports"
        label={messages.connections}
        hint={messages.connectionsHint}
        sheet={spec && (() => connectionSheet(withIpv6(spec), language))}
      />
      <SaveSheet
        file="allowlist"
        label={messages.allowlist}
        hint={messages.allowlistHint}
        sheet={spec && manifest && (() => allowlistSheet(buildAllowlist(spec, manifest), language))}
      />
    </div>
  );
}

function SaveSheet({
  file,
  label,
  hint,
  sheet,
}: {
  readonly file: string;
  readonly label: string;
  readonly hint: string;
  /** Undefined while the sheet cannot be built. */
  readonly sheet: (() => Sheet) | undefined;
}) {
  const name = useCluster(({ summary }) => summary.name);
  const save = useAction(async (engine, signal) => {
    if (sheet === undefined) return;
    const workbook = await engine['documents.workbook']({ name: `${name}-${file}`, sheets: [sheet()] }, signal);
    saveBytes(workbook.name, [workbook.content]);
  });
  return (
    <div className="stack">
      <div className="buttons">
        <Button size="xs" variant="default" disabled={sheet === undefined} loading={save.busy} onClick={() => save.run()}>
          {label}
        </Button>
      </div>
      <small className="quiet">{hint}</small>
      <ProblemList problems={save.problems} />
    </div>
  );
}
