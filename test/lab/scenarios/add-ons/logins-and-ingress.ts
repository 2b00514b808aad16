import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { repositories } from '../../../../shared/catalog/repositories.ts';
import { auditLog } from '../../../../shared/components/hardening/audit-log.ts';
import { yaml } from '../../../../shared/model/text/yaml.ts';
import { findMissingConda } from '../../kit/kit.ts';
import { argvInLab, inLab, labSpec, networks, onNode } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { modifyBundleCopy } from '../changed-bundle.ts';
import { createCompanyCa, issueServerCertificate } from '../company.ts';
import { checkReapplyIsNoOp, expectSuccess, prepareLab } from '../deploy.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { type Curl, logIn } from './log-in.ts';
import { addOnParts } from './parts.ts';
import { writeSiteSecrets } from './site-servers.ts';

const issuer = `https://${networks[0]}.1:7443`;
const host = 'shop.example';

export const loginsAndIngress: Scenario = {
  name: 'logins-and-ingress',
  shows:
    'tokens from a login at oidc-provider get their groups’ rights and are audited; an Ingress for ingress-nginx is served with the site’s certificate',
  minutes: 20,
  expectedSeconds: 360,
  lacks: findMissingConda,
  run: async (stage) => {
    const { step, check, lab, signal } = stage;
    const cluster = await prepareLab(stage, { masters: 1, workers: 1, etcd: 'stacked' });
    let busybox = '';
    const bundle = await step('a bundle with the gateway', () =>
      modifyBundleCopy(stage, cluster.operator.bundle, async (parts, blobs) => {
        busybox = parts.find(({ name }) => name.startsWith(`${repositories.busybox}:`))?.name ?? '';
        return [...parts, ...(await addOnParts(stage, blobs, []))];
      }),
    );
    const company = await createCompanyCa(await stage.directory());
    const pemFile = await issueServerCertificate(company, `IP:${networks[0]}.1,DNS:${host}`);
    const pem = await readFile(pemFile, 'utf8');
    const operator = cluster.operator.with({ bundle, secrets: join(await stage.directory(), 'secrets.json') });
    await writeSiteSecrets(cluster.operator, operator, { 'gateway.key': pem });
    const apply = async (settings: Partial<Spec>) => {
      const applications = [{ kind: 'gateway', certificate: pem.slice(pem.indexOf('-----BEGIN CERTIFICATE')) } as const];
      await operator.writeSpec({ ...labSpec(cluster.nodes, { etcd: 'stacked' }), applications, ...settings });
      return await operator.run('apply');
    };
    const withLogins = (view: string[]) => ({
      oidc: { issuer, clientId: 'lab', ca: company.rootPem, view },
      apiServer: { auditLog: true },
    });
    await step('apply', () => expectSuccess(apply({})));
    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    const address = cluster.nodes[0]?.addresses[0] ?? '';
    await check('an Ingress with a rewrite, a body size and HTTPS', () =>
      checkIngress(stage, kubectl, { busybox, address, ca: company.root }),
    );
    await check('an issuer that does not answer stops an apply before any step', async () => {
      const ended = await apply(withLogins(['readers']));
      assert.ok(ended.status === 2 && ended.problems.some(({ code }) => code === 'check.issuer'), describeExit(ended));
    });
    const [script, cookies] = [join(import.meta.dirname, 'issuer.mjs'), join(await stage.directory(), 'cookies')];
    const [file, ...args] = argvInLab(lab, [process.execPath, script, issuer, pemFile, 'readers', 'system:masters']);
    const curl: Curl = (...more) =>
      inLab(lab, ['curl', '-sS', '--noproxy', '*', '--cacert', company.root, '-b', cookies, '-c', cookies, ...more], { signal });
    const provider = spawn(file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      await once(provider.stdout, 'data', { signal });
      await step('apply with the provider and the audit log', () => expectSuccess(apply(withLogins(['readers']))));
      const token = await step('a login at the provider', () => logIn(curl, issuer, 'lin'));
      const login = [
        '--kubeconfig=/dev/null',
        `--server=https://${address}:6443`,
        '--insecure-skip-tls-verify',
        `--token=${token}`,
      ];
      const expectRights = (expected: string) => {
        const may = (verb: string) =>
          kubectl([...login, 'auth', 'can-i', verb, 'pods']).then(
            () => verb,
            () => '-',
          );
        const hasThem = async () => (assert.equal(`${await may('list')} ${await may('delete')}`, expected), true);
        return until('the rights', 60, hasThem, signal);
      };
      await check('the token has its group’s rights and no others, and is in the audit log', async () => {
        await expectRights('list -');
        await onNode(lab, 'm1', `grep -q '"username":"oidc:lin","uid":"lin"' ${auditLog.directory}/audit.log`);
      });
      await checkReapplyIsNoOp(stage, operator);
      await check('a group that leaves the list loses them', async () => {
        await expectSuccess(apply(withLogins([])));
        await expectRights('- -');
      });
    } finally {
      provider.kill('SIGKILL');
    }
  },
};

async function checkIngress(
  { lab, signal }: Stage,
  kubectl: Kubectl,
  { busybox, address, ca }: Readonly<Record<'busybox' | 'address' | 'ca', string>>,
): Promise<void> {
  const serve = 'echo rewritten >/tmp/page && exec httpd -f -p 8080 -h /tmp';
  await kubectl(['run', 'shop', `--image=${busybox}`, '--port=8080', '--expose', '--command', '--', 'sh', '-c', serve]);
  const annotations = {
    'nginx.ingress.kubernetes.io/rewrite-target': '/$1',
    'nginx.ingress.kubernetes.io/proxy-body-size': '1k',
  };
  const backend = { service: { name: 'shop', port: { number: 8080 } } };
  const rules = [{ host, http: { paths: [{ path: '/shop/(.*)', pathType: 'ImplementationSpecific', backend }] } }];
  const spec = { ingressClassName: 'nginx', tls: [{ hosts: [host] }], rules };
  const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'shop', annotations }, spec };
  await kubectl(['create', '-f', '-'], { input: yaml(ingress) });
  const port = await kubectl([
    '-n',
    'gateway',
    'get',
    'service/gateway',
    '-o',
    'jsonpath={.spec.ports[?(@.name=="https")].nodePort}',
  ]);
  const curl = ['curl', '-s', '--noproxy', '*', '--cacert', ca, '--resolve', `${host}:${port}:${address}`, '-w', '%{http_code}'];
  const request = (...more: readonly string[]) => inLab(lab, [...curl, ...more, `https://${host}:${port}/shop/page`]);
  await until('the page', 90, async () => (assert.equal(await request(), 'rewritten\n200'), true), signal);
  assert.match(await request('--data', 'x'.repeat(2000)), /413$/);
}
