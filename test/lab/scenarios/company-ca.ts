import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inLab, labSpec, list, onNode, secretsFile, vipAddress, type LabNode } from '../lab.ts';
import { succeeds } from '../command.ts';
import { program } from './barque.ts';
import { joinByHand, removeByHand } from './manual-join.ts';
import { type CompanyCa, createCompanyCa } from './company.ts';
import { checkReapplyIsNoOp, changedSteps, prepareLab, expectSuccess } from './deploy.ts';
import { type Kubectl, kubectlOutside } from './kubectl.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';

const pki = '/etc/kubernetes/pki';
const api = `https://${vipAddress(1)}:6443`;
const bootstrappers = 'system:bootstrappers:kubeadm:default-node-token';
const dayAndHour = 25 * 3_600_000;

/** Deploys with a corporate root CA and ECDSA keys, and checks the trust chain with tools other than Barque. */
export const companyCa: Scenario = {
  name: 'company-ca',
  shows:
    "a company's CA as the parent, ECDSA, external etcd; bootstrap tokens, users' kubeconfigs, a manual kubeadm join, and a join 25 hours later",
  minutes: 30,
  run: async (stage) => {
    const { step, check } = stage;
    const company = await step('create a corporate root CA with openssl', async () => createCompanyCa(await stage.directory()));
    const prepared = await prepareLab(stage, {
      workers: 3,
      choose: (all) => all.filter(({ name }) => !['w2', 'w3'].includes(name)),
    });
    const secrets = join(await stage.directory(), 'secrets.json');
    const labSecrets: unknown = JSON.parse(await readFile(await secretsFile(stage.lab), 'utf8'));
    await writeFile(secrets, JSON.stringify({ ...Object(labSecrets), 'company-ca': company.key }), { mode: 0o600 });
    const cluster = { ...prepared, operator: prepared.operator.with({ secrets }) };
    const { operator, nodes } = cluster;
    const masters = nodes.filter((node) => node.role === 'master');
    const certificates = { algorithm: 'ecdsa-p256', parent: { certificate: company.rootPem, secret: 'company-ca' } } as const;
    await operator.writeSpec({ ...labSpec(nodes), certificates });
    await step(`apply: ${nodes.length} nodes, external etcd, ECDSA P-256, below a company's root`, () =>
      expectSuccess(operator.run('apply')),
    );
    const kubectl = await verifyClusterExternally(stage, cluster);

    await check('kubeadm certs check-expiration finds no missing or invalid certificate', () => checkExpiration(stage, masters));
    await check('every key is ECDSA, and the corporate root signed all three CAs', () => checkKeyAlgorithms(stage, masters));
    await check("no node has the company's key, or trusts its certificate", () => checkRootStaysOffNodes(stage, nodes, company));
    await check('openssl and curl verify the chain with both trust anchors', () => checkTrustAnchors(stage, cluster, company));
    await check('a certificate of the company with O=system:masters is not accepted', () => impostor(stage, masters, company));
    await check("pods trust only the cluster's CA", () => checkPodTrustAnchor(kubectl));
    await check("a user's kubeconfig authenticates her, and grants no permissions", () => checkUserKubeconfig(stage, cluster));
    await check('the token of join-command works, is listed, and is rejected after its deletion', () =>
      checkBootstrapTokens(stage, cluster, kubectl),
    );

    const allLabNodes = await list(stage.lab);
    const byHand = allLabNodes.filter(({ name }) => name === 'w3');
    for (const node of byHand)
      await step('a manually prepared worker joins with the command that join-command prints', async () => {
        await joinByHand(stage, cluster, node, (await barque(stage, cluster, ['join-command'])).trim(), kubectl);
        await removeByHand(stage, node, kubectl);
      });
    assert.equal(byHand.length, 1);

    await step('25 hours later the old join credential is refused', () => checkExpiredCredential(stage, cluster));
    const all: readonly LabNode[] = allLabNodes.filter((node) => !byHand.includes(node));
    await step('a worker joins with a new credential', async () => {
      // the company's key is no longer available
      const later = operator.with({ secrets: await secretsFile(stage.lab) });
      await later.writeSpec({ ...labSpec(all), certificates });
      const ended = await expectSuccess(later.run('apply'));
      stage.say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
      assert.ok(changedSteps(ended).includes('join/w2'), 'w2 did not join');
      await verifyClusterExternally(stage, { ...cluster, nodes: all });
      await checkReapplyIsNoOp(stage, later);
    });
  },
};

/** kubeadm's own check: no certificate is missing or has expired. */
async function checkExpiration({ lab, say }: Stage, masters: readonly LabNode[]): Promise<void> {
  for (const { name } of masters) {
    const text = await onNode(
      lab,
      name,
      '/opt/barque/bin/kubeadm certs check-expiration --kubeconfig /etc/kubernetes/admin.conf 2>&1',
    );
    const rows = text.split('\n').filter((line) => /\b20\d\d \d\d:\d\d UTC\b/.test(line));
    assert.doesNotMatch(text, /MISSING! (?!super-admin\.conf)|invalid| yes\s*$/m);
    for (const what of [
      'admin.conf',
      'apiserver ',
      'apiserver-kubelet-client',
      'controller-manager.conf',
      'front-proxy-client',
      'scheduler.conf',
      'ca ',
      'front-proxy-ca',
    ])
      assert.ok(
        rows.some((row) => row.startsWith(what)),
        `${what} is not among\n${text}`,
      );
    if (name === masters[0]?.name) for (const row of rows) say(`        ${row.replace(/\s+/g, ' ')}`);
  }
}

async function readCertificates({ lab }: Stage, node: string, paths: string): Promise<X509Certificate[]> {
  const text = await onNode(lab, node, `cat ${paths}`);
  const found = text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return found.map((pem) => new X509Certificate(pem));
}

async function checkKeyAlgorithms(stage: Stage, masters: readonly LabNode[]): Promise<void> {
  for (const { name } of masters) {
    const found = await readCertificates(stage, name, `${pki}/*.crt /etc/etcd/pki/*.crt`);
    assert.ok(found.length >= 9, `${found.length} certificates on ${name}`);
    assert.deepEqual(
      found.filter(({ publicKey }) => publicKey.asymmetricKeyDetails?.namedCurve !== 'prime256v1').map((c) => c.subject),
      [],
    );
    const authorities = await readCertificates(stage, name, `${pki}/ca.crt ${pki}/front-proxy-ca.crt /etc/etcd/pki/ca.crt`);
    assert.deepEqual(
      authorities.map(({ subject, issuer }) => [subject, issuer.split('\n').at(-1)]),
      ['kubernetes', 'front-proxy-ca', 'etcd-ca'].map((authority) => [`CN=${authority}`, 'CN=Acme Root CA']),
    );
    const kubeconfigs = await onNode(stage.lab, name, 'cat /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf');
    for (const [, data = ''] of kubeconfigs.matchAll(/client-certificate-data: (\S+)/g))
      assert.equal(new X509Certificate(Buffer.from(data, 'base64')).publicKey.asymmetricKeyType, 'ec');
  }
}

async function checkRootStaysOffNodes({ lab }: Stage, nodes: readonly LabNode[], { rootPem, key }: CompanyCa): Promise<void> {
  // a line of the file, as it is and in base64, as it would appear in a kubeconfig
  const extractMarkers = (pem: string) => [pem.split('\n')[5] ?? '', Buffer.from(pem).toString('base64').slice(400, 460)];
  const grepPatterns = (markers: readonly string[]) => markers.map((marker) => `-e '${marker}'`).join(' ');
  const [rootMarkers, keyMarkers] = [extractMarkers(rootPem), extractMarkers(key)];
  assert.ok([...rootMarkers, ...keyMarkers].every((marker) => marker.length > 40));
  const directories = '/etc /opt/barque /run /root /tmp /var/lib/kubelet /var/lib/barque';
  const grep = (markers: readonly string[]) => `grep -rlsF --exclude-dir=containerd ${grepPatterns(markers)} ${directories}`;
  // the masters store the spec, also in the cluster's record; nothing trusts the certificate there
  const exceptSpecs = `grep -vxF ${grepPatterns(['/var/lib/barque/cluster.yaml', '/var/lib/barque/cluster-record.json'])}`;
  const search = ({ name }: LabNode) => onNode(lab, name, `${grep(keyMarkers)}; ${grep(rootMarkers)} | ${exceptSpecs}; true`);
  assert.deepEqual(
    await Promise.all(nodes.map(search)),
    nodes.map(() => ''),
  );
}

async function checkTrustAnchors(
  { lab, signal, directory, say }: Stage,
  { nodes, operator }: Cluster,
  company: CompanyCa,
): Promise<void> {
  const at = await directory();
  const file = async (name: string, text: string) => {
    await writeFile(join(at, name), text);
    return join(at, name);
  };
  const [first] = nodes;
  const ca = await file('ca.crt', await onNode(lab, first?.name ?? '', `cat ${pki}/ca.crt`));
  const selfSignedCa = await file('twin.crt', await onNode(lab, first?.name ?? '', `cat ${pki}/ca-self-signed.crt`));
  const verify = (certificate: string, ...args: string[]) =>
    succeeds('openssl', ['verify', '-no-CAfile', '-no-CApath', '-x509_strict', ...args, certificate]);
  for (const [path, purpose] of [
    ['apiserver.crt', 'sslserver'],
    ['apiserver-kubelet-client.crt', 'sslclient'],
  ] as const) {
    const leaf = await file(path, await onNode(lab, first?.name ?? '', `cat ${pki}/${path}`));
    assert.ok(await verify(leaf, '-purpose', purpose, '-CAfile', company.root, '-untrusted', ca), `${path}: the whole chain`);
    assert.ok(await verify(leaf, '-purpose', purpose, '-CAfile', ca, '-partial_chain'), `${path}: ca.crt, partial`);
    assert.ok(!(await verify(leaf, '-purpose', purpose, '-CAfile', ca)), `${path}: ca.crt is taken for a root`);
    assert.ok(await verify(leaf, '-purpose', purpose, '-CAfile', selfSignedCa), `${path}: the self-signed twin`);
  }
  for (const anchor of [ca, selfSignedCa]) {
    const version = await inLab(lab, ['curl', '--silent', '--fail', '--max-time', '5', '--cacert', anchor, `${api}/version`], {
      signal,
    });
    assert.match(version, /gitVersion/);
  }
  const python =
    'import ssl,sys,urllib.request as u;print(u.urlopen(sys.argv[1],context=ssl.create_default_context(cafile=sys.argv[2]),timeout=5).status)';
  const byPython = (anchor: string) =>
    inLab(lab, ['python3', '-c', python, `${api}/version`, anchor], { signal }).then(
      (text) => text.trim(),
      () => 'refused',
    );
  if (await succeeds('python3', ['-c', '']))
    say(
      `        python3, which takes no intermediate for an anchor before 3.13: ca.crt ${await byPython(ca)}, twin ${await byPython(selfSignedCa)}`,
    );
  const conf = await readFile(operator.adminConf, 'utf8');
  const [, data = ''] = /certificate-authority-data: (\S+)/.exec(conf) ?? [];
  assert.equal(Buffer.from(data, 'base64').toString(), await readFile(selfSignedCa, 'utf8'), 'admin.conf has another anchor');
}

async function impostor({ lab, signal, say }: Stage, masters: readonly LabNode[], { impostor: eve }: CompanyCa): Promise<void> {
  const status = (url: string, ...more: string[]) =>
    inLab(
      lab,
      ['curl', '--silent', '--insecure', '--max-time', '5', '--output', '/dev/null', '--write-out', '%{http_code}', ...more, url],
      { signal },
    ).then(
      (text) => text,
      () => 'no handshake',
    );
  const asEve = ['--cert', eve.certificate, '--key', eve.key];
  for (const { addresses } of masters) {
    const [address = ''] = addresses;
    const found = {
      api: await status(`https://${address}:6443/api/v1/namespaces`, ...asEve),
      kubelet: await status(`https://${address}:10250/pods`, ...asEve),
      etcd: await status(`https://${address}:2379/version`, ...asEve),
    };
    say(`        ${address}: ${JSON.stringify(found)}`);
    assert.deepEqual(found, { api: '401', kubelet: '401', etcd: 'no handshake' });
  }
}

async function checkPodTrustAnchor(kubectl: Kubectl): Promise<void> {
  const text = await kubectl(['get', 'configmap', 'kube-root-ca.crt', '-o', 'jsonpath={.data.ca\\.crt}']);
  const found = text.match(/-----BEGIN CERTIFICATE-----/g) ?? [];
  assert.equal(found.length, 1);
  const { subject, issuer } = new X509Certificate(text);
  assert.deepEqual([subject, issuer], ['CN=kubernetes', 'CN=kubernetes']);
}

/** The normal output of `barque ARGS`. */
function barque(
  { lab, signal }: Stage,
  { operator }: Cluster,
  args: readonly string[],
  preload: readonly string[] = [],
  env = {},
): Promise<string> {
  const access = ['-w', operator.workspace, '--secrets', operator.secrets, '--yes'];
  return inLab(lab, [process.execPath, ...preload, program, ...args, ...access], { signal, env });
}

async function kubectlAs(stage: Stage, cluster: Cluster, user: string): Promise<Kubectl> {
  const adminConf = join(cluster.operator.workspace, 'exports', 'users', `${user.replaceAll(':', '_')}.conf`);
  return await kubectlOutside(stage, { ...cluster.operator, adminConf }, cluster.version);
}

const assertRejected = (work: Promise<string>, pattern: RegExp) => assert.rejects(work, pattern);

async function checkUserKubeconfig(stage: Stage, cluster: Cluster): Promise<void> {
  await barque(stage, cluster, ['kubeconfig', '--user', 'alice', '--group', 'developers', '--days', '7']);
  const kubectl = await kubectlAs(stage, cluster, 'alice');
  assert.match(await kubectl(['auth', 'whoami']), /Username\s+alice\s+Groups\s+\[developers system:authenticated\]/);
  await assertRejected(kubectl(['get', 'nodes']), /Forbidden|forbidden/);
}

async function checkBootstrapTokens(stage: Stage, cluster: Cluster, kubectl: Kubectl): Promise<void> {
  const [master] = cluster.nodes;
  const line = (await barque(stage, cluster, ['join-command'])).trim();
  const [, token = '', pin] =
    new RegExp(
      `^kubeadm join ${vipAddress(1)}:6443 --token ([a-z0-9]{6}\\.[a-z0-9]{16}) --discovery-token-ca-cert-hash (sha256:[0-9a-f]{64})$`,
    ).exec(line) ?? [];
  assert.ok(token !== '', 'not the line that kubeadm has');
  const id = token.slice(0, 6);
  const hashCommand = `openssl x509 -pubkey -noout | openssl pkey -pubin -outform der | openssl dgst -sha256 -hex`;
  const ca = await onNode(stage.lab, master?.name ?? '', `cat ${pki}/ca.crt`);
  const hash = await inLab(stage.lab, ['sh', '-c', hashCommand], { input: ca });
  assert.equal(pin, `sha256:${hash.trim().split(' ').at(-1) ?? ''}`);

  // like kubeadm join: anonymous discovery, then the token
  const anonymous = await kubectlOutside(stage, { ...cluster.operator, adminConf: '/dev/null' }, cluster.version);
  const byToken = (...args: string[]) => anonymous(['--server', api, '--insecure-skip-tls-verify', '--token', token, ...args]);
  assert.match(await byToken('auth', 'whoami'), new RegExp(`system:bootstrap:${id}`));
  const discovery = ['--silent', '--insecure', `${api}/api/v1/namespaces/kube-public/configmaps/cluster-info`];
  const info = await inLab(stage.lab, ['curl', ...discovery]);
  assert.match(info, new RegExp(`"jws-kubeconfig-${id}":`), 'the discovery is not signed with the token');
  assert.match(await byToken('-n', 'kube-system', 'get', 'configmap', 'kubeadm-config', '-o', 'name'), /kubeadm-config/);

  assert.match(
    await onNode(stage.lab, master?.name ?? '', '/opt/barque/bin/kubeadm token list --kubeconfig /etc/kubernetes/admin.conf'),
    new RegExp(`${id}\\.`),
  );
  const listed = await barque(stage, cluster, ['tokens', 'list']);
  assert.match(listed, new RegExp(`^${id} `, 'm'));
  assert.ok(!listed.includes(token), 'the list shows the secret');
  await barque(stage, cluster, ['tokens', 'delete', id]);
  assert.doesNotMatch(await barque(stage, cluster, ['tokens', 'list']), new RegExp(id));
  // an API server caches successful logins for ten seconds
  const whoami = () =>
    byToken('auth', 'whoami').then(
      () => undefined,
      (error: unknown) => String(error),
    );
  assert.match(await until('the token is refused', 30, whoami, stage.signal), /Unauthorized|logged in/);
  assert.equal(
    (
      await kubectl(['get', 'secrets', '-n', 'kube-system', '--field-selector=type=bootstrap.kubernetes.io/token', '-o', 'name'])
    ).includes(id),
    false,
  );
}

/** Two join credentials like Barque's, valid for a day: one created 25 hours ago, one now. */
async function checkExpiredCredential(stage: Stage, cluster: Cluster): Promise<void> {
  const shift = ['--import', join(import.meta.dirname, 'shift-clock.mjs')];
  const getConfigMap = ['-n', 'kube-system', 'get', 'configmap', 'kubeadm-config', '-o', 'name'];
  const createKubeconfig = (user: string, preload: readonly string[], env: Readonly<Record<string, string>>) =>
    barque(stage, cluster, ['kubeconfig', '--user', user, '--group', bootstrappers, '--days', '1'], preload, env);
  await createKubeconfig('system:bootstrap:old', shift, { LAB_CLOCK_AHEAD_MS: String(-dayAndHour) });
  await createKubeconfig('system:bootstrap:new', [], {});
  const [old, fresh] = await Promise.all(
    ['system:bootstrap:old', 'system:bootstrap:new'].map((user) => kubectlAs(stage, cluster, user)),
  );
  assert.match((await fresh?.(getConfigMap)) ?? '', /kubeadm-config/);
  await assertRejected(old?.(getConfigMap) ?? Promise.resolve(''), /Unauthorized|logged in/);
}
