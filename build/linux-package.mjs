#!/usr/bin/env node
// Builds a Debian package with dpkg-deb, or an RPM package with rpmbuild, from the arguments that electron-builder passes to fpm.
// This avoids downloading fpm and Ruby, so it works offline. The output is reproducible.
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  lutimesSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { parseArgs } from 'node:util';

const text = /** @type {const} */ ({ type: 'string' });
const { values, positionals } = parseArgs({
  allowPositionals: true,
  strict: true,
  options: {
    source: { ...text, short: 's' },
    target: { ...text, short: 't' },
    depends: { ...text, short: 'd', multiple: true, default: [] },
    force: { type: 'boolean' },
    'deb-recommends': { ...text, multiple: true, default: [] },
    'deb-compression': text,
    'deb-priority': { ...text, default: 'optional' },
    'rpm-os': text,
    'rpm-compression': text,
    'rpm-summary': text,
    architecture: text,
    'after-install': text,
    'after-remove': text,
    description: { ...text, default: '' },
    version: text,
    package: text,
    name: text,
    maintainer: text,
    vendor: text,
    url: text,
    license: text,
    category: { ...text, default: 'admin' },
  },
});
const { name = '', package: wanted = '', 'after-install': afterInstall, 'after-remove': afterRemove } = values;
/** The time of every file, in seconds: https://reproducible-builds.org/specs/source-date-epoch/; by default the beginning of 2026. */
const time = process.env['SOURCE_DATE_EPOCH'] ?? '1767225600';

const work = mkdtempSync(join(tmpdir(), 'barque-package-'));
const root = join(work, 'root');
const pathsBelow = () => readdirSync(root, { recursive: true, encoding: 'utf8' }).sort();
try {
  const make = { deb, rpm }[values.target ?? ''];
  if (make === undefined) throw new Error(`unsupported package type ${values.target}`);
  for (const mapping of positionals) {
    const [from = '', to = ''] = mapping.split('=');
    const target = join(root, to, from.endsWith('/') || !to.endsWith('/') ? '' : basename(from));
    mkdirSync(dirname(target), { recursive: true });
    cpSync(from, target, { recursive: true, verbatimSymlinks: true });
  }
  for (const path of ['', ...pathsBelow()].map((one) => join(root, one))) {
    const found = lstatSync(path);
    if (!found.isSymbolicLink()) chmodSync(path, found.isDirectory() || found.mode & 0o100 ? 0o755 : 0o644);
    lutimesSync(path, Number(time), Number(time));
  }
  const [tool = '', ...args] = make();
  const made = spawnSync(tool, args, { stdio: 'inherit', env: { ...process.env, SOURCE_DATE_EPOCH: time } });
  if (made.error) console.error(`⨯ ${tool} is not installed`);
  process.exitCode = made.status ?? 1;
} finally {
  rmSync(work, { recursive: true, force: true });
}

/** Writes the control files, and returns the command that packs them. */
function deb() {
  const size = pathsBelow()
    .map((path) => lstatSync(join(root, path)))
    .reduce((sum, found) => sum + (found.isFile() ? found.size : 1024), 0);
  const folder = join(root, 'DEBIAN');
  mkdirSync(folder, { mode: 0o755 });
  const fields = {
    Package: name,
    Version: values.version,
    Architecture: values.architecture,
    Maintainer: values.maintainer,
    'Installed-Size': Math.ceil(size / 1024),
    Depends: values.depends.join(', '),
    Recommends: values['deb-recommends'].join(', '),
    Section: values.category,
    Priority: values['deb-priority'],
    // its first line is the synopsis; further ones begin with a space
    Description: values.description
      .trim()
      .split('\n')
      .map((line, at) => (at === 0 ? line : ` ${line.trim() || '.'}`))
      .join('\n'),
  };
  const control = Object.entries(fields).flatMap(([field, value]) =>
    value === undefined || value === '' ? [] : [`${field}: ${value}\n`],
  );
  writeFileSync(join(folder, 'control'), control.join(''));
  for (const [script, from] of [
    ['postinst', afterInstall],
    ['postrm', afterRemove],
  ]) {
    if (from === undefined) continue;
    cpSync(from, join(folder, script));
    chmodSync(join(folder, script), 0o755);
  }
  return ['dpkg-deb', '--root-owner-group', `-Z${values['deb-compression'] ?? 'xz'}`, '--build', root, wanted];
}

/** Writes the spec file, and returns the command that packs it. */
function rpm() {
  const scriptOf = (file) => (file === undefined ? '' : readFileSync(file, 'utf8').replaceAll('%', '%%'));
  // the directories below /usr belong to the system
  const files = pathsBelow().flatMap((path) =>
    !lstatSync(join(root, path)).isDirectory() ? [`"/${path}"`] : path.startsWith('opt/') ? [`%dir "/${path}"`] : [],
  );
  const spec = `Name: ${name}
Version: ${values.version}
Release: 1
Summary: ${values['rpm-summary'] ?? values.description}
License: ${values.license}
Packager: ${values.maintainer}
AutoReqProv: no
${values.depends.map((one) => `Requires: ${one}`).join('\n')}
%description
${values.description}
%post -p /bin/bash
${scriptOf(afterInstall)}
%postun -p /bin/bash
# in an upgrade this runs after the new version was installed
[ "$1" = 0 ] || exit 0
${scriptOf(afterRemove)}
%files
%defattr(-,root,root,-)
${files.join('\n')}
`;
  writeFileSync(join(work, 'spec'), spec);
  const macros = {
    _topdir: work,
    _rpmdir: dirname(wanted),
    _rpmfilename: basename(wanted),
    _binary_payload: 'w6T0.xzdio',
    _build_id_links: 'none',
    _buildhost: 'localhost',
    use_source_date_epoch_as_buildtime: 1,
  };
  const defines = Object.entries(macros).flatMap(([macro, value]) => ['--define', `${macro} ${value}`]);
  const architecture = values.architecture === 'amd64' ? 'x86_64' : values.architecture;
  return ['rpmbuild', '--quiet', '-bb', '--target', `${architecture}-linux`, '--buildroot', root, ...defines, join(work, 'spec')];
}
