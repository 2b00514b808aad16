import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { validityPresets } from '../../../shared/cluster/certificates/validity.ts';
import { labSpec, list, onNode } from '../lab.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from './deploy.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import { listCertificates } from './renew.ts';
import type { Scenario, Stage } from './stage.ts';

const DAY = 86_400_000;

/** A cluster whose certificates nobody has to renew for ten years. */
export const tenYears: Scenario = {
  name: 'ten-years',
  shows: 'certificates for ten years; a worker joins later; no certificate on any node expires before',
  minutes: 20,
  run: async (stage) => {
    const { step, check, lab } = stage;
    const cluster = await prepareLab(stage, {
      workers: 2,
      choose: (all) => all.filter(({ name }) => name !== 'w2'),
    });
    const { operator, nodes, version } = cluster;
    const certificates = { validity: validityPresets['years-10'] };
    const buildSpec = (specNodes: typeof nodes) => ({ ...labSpec(specNodes, { kubernetes: version }), certificates });
    await operator.writeSpec(buildSpec(nodes));
    await step(`apply: ${nodes.length} nodes, certificates for ten years`, () => expectSuccess(operator.run('apply')));
    const all = await list(lab);
    await operator.writeSpec(buildSpec(all));
    await step('add a worker', () => expectSuccess(operator.run('apply')));

    await check('barque certs list: every certificate is valid for 3640 days or more', async () => {
      const found = await listCertificates(stage, cluster);
      const invalid = [...found].filter(
        ([, { certificate }]) =>
          certificate?.length !== 'as-specified' || Date.parse(certificate.notAfter) < Date.now() + 3640 * DAY,
      );
      assert.deepEqual(invalid, []);
    });
    for (const { name } of all)
      await check(`${name}: every certificate on disk is valid for 3640 days or more`, () => assertLongValidity(stage, name));
    await verifyClusterExternally(stage, { ...cluster, nodes: all });
    await checkReapplyIsNoOp(stage, operator);
  },
};

/** Prints all certificates on a node, except the kubelet's superseded ones, which stay beside the current one. */
const find =
  "find -L /etc/kubernetes /etc/etcd /etc/barque /var/lib/kubelet/pki -type f ! -name 'kubelet-client-2*' ! -name kubelet-client-first.pem 2>/dev/null | sort | while read -r file; do " +
  `sed -nE -e '/BEGIN CERT/,/END CERT/p' -e 's/^ *client-certificate-data: *"?([^" ]*)"?$/data \\1/p' "$file" | sed "s|^-----BEGIN|file $file\\n&|; s|^data|file $file\\ndata|"; done`;

async function assertLongValidity({ lab, say }: Stage, name: string): Promise<void> {
  const text = await onNode(lab, name, find);
  const found = text
    .split(/^file /m)
    .slice(1)
    .map((part) => {
      const [file = '', ...lines] = part.split('\n');
      const data = /^data (\S+)/.exec(lines[0] ?? '')?.[1];
      return { file, certificate: new X509Certificate(data === undefined ? lines.join('\n') : Buffer.from(data, 'base64')) };
    });
  assert.ok(found.length >= 3, text);
  const expiringEarly = found.filter(({ certificate }) => Date.parse(certificate.validTo) < Date.now() + 3640 * DAY);
  assert.deepEqual(
    expiringEarly.map(({ file, certificate }) => `${file} ${certificate.validTo}`),
    [],
  );
  say(`        ${found.length} certificates`);
}
