import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { terms } from '../../../shared/cluster/certificates/validity.ts';
import { labSpec, list, onNode } from '../lab.ts';
import { applyAgain, prepare, succeeded } from './deploy.ts';
import { proveFromOutside } from './proofs.ts';
import { certificatesOf } from './renew.ts';
import type { Scenario, Stage } from './stage.ts';

const DAY = 86_400_000;

/** A cluster whose certificates nobody has to renew for ten years. */
export const tenYears: Scenario = {
  name: 'ten-years',
  shows: 'certificates for ten years; a worker joins later; no certificate on any node expires before',
  minutes: 20,
  run: async (stage) => {
    const { step, check, lab } = stage;
    const cluster = await prepare(stage, {
      workers: 2,
      choose: (all) => all.filter(({ name }) => name !== 'w2'),
    });
    const { operator, nodes, version } = cluster;
    const certificates = { validity: terms['years-10'] };
    const specOf = (of: typeof nodes) => ({ ...labSpec(of, { kubernetes: version }), certificates });
    await operator.writeSpec(specOf(nodes));
    await step(`apply: ${nodes.length} nodes, certificates for ten years`, () => succeeded(operator.run('apply')));
    const all = await list(lab);
    await operator.writeSpec(specOf(all));
    await step('one more worker', () => succeeded(operator.run('apply')));

    await check('barque certs list: every certificate is valid for 3640 days or more', async () => {
      const found = await certificatesOf(stage, cluster);
      const wrong = [...found].filter(
        ([, { certificate }]) =>
          certificate?.length !== 'as-specified' || Date.parse(certificate.notAfter) < Date.now() + 3640 * DAY,
      );
      assert.deepEqual(wrong, []);
    });
    for (const { name } of all)
      await check(`${name}: so is every certificate that is found in its files`, () => certificatesLast(stage, name));
    await proveFromOutside(stage, { ...cluster, nodes: all });
    await applyAgain(stage, operator);
  },
};

/** Files with certificates; those that a kubelet has replaced are kept beside the present one, which a link leads to. */
const find =
  "find -L /etc/kubernetes /etc/etcd /etc/barque /var/lib/kubelet/pki -type f ! -name 'kubelet-client-2*' ! -name kubelet-client-first.pem 2>/dev/null | sort | while read -r file; do " +
  `sed -nE -e '/BEGIN CERT/,/END CERT/p' -e 's/^ *client-certificate-data: *"?([^" ]*)"?$/data \\1/p' "$file" | sed "s|^-----BEGIN|file $file\\n&|; s|^data|file $file\\ndata|"; done`;

async function certificatesLast({ lab, say }: Stage, name: string): Promise<void> {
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
  const early = found.filter(({ certificate }) => Date.parse(certificate.validTo) < Date.now() + 3640 * DAY);
  assert.deepEqual(
    early.map(({ file, certificate }) => `${file} ${certificate.validTo}`),
    [],
  );
  say(`        ${found.length} certificates`);
}
