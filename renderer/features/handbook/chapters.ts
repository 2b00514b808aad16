import adopting from '../../../docs/handbook/adopting.md?raw';
import adoptingZh from '../../../docs/handbook/adopting.zh-CN.md?raw';
import bastions from '../../../docs/handbook/bastions.md?raw';
import bastionsZh from '../../../docs/handbook/bastions.zh-CN.md?raw';
import installing from '../../../docs/handbook/installing.md?raw';
import installingZh from '../../../docs/handbook/installing.zh-CN.md?raw';
import operations from '../../../docs/handbook/operations.md?raw';
import operationsZh from '../../../docs/handbook/operations.zh-CN.md?raw';
import packages from '../../../docs/handbook/packages.md?raw';
import packagesZh from '../../../docs/handbook/packages.zh-CN.md?raw';
import recovery from '../../../docs/handbook/recovery.md?raw';
import recoveryZh from '../../../docs/handbook/recovery.zh-CN.md?raw';
import security from '../../../docs/handbook/security.md?raw';
import securityZh from '../../../docs/handbook/security.zh-CN.md?raw';
import symptoms from '../../../docs/handbook/symptoms.md?raw';
import symptomsZh from '../../../docs/handbook/symptoms.zh-CN.md?raw';
import tasks from '../../../docs/handbook/tasks.md?raw';
import tasksZh from '../../../docs/handbook/tasks.zh-CN.md?raw';
import addresses from '../../../docs/reference/addresses.md?raw';
import addressesZh from '../../../docs/reference/addresses.zh-CN.md?raw';
import applications from '../../../docs/reference/applications.md?raw';
import applicationsZh from '../../../docs/reference/applications.zh-CN.md?raw';
import bundles from '../../../docs/reference/bundles.md?raw';
import bundlesZh from '../../../docs/reference/bundles.zh-CN.md?raw';
import classic from '../../../docs/reference/classic.md?raw';
import classicZh from '../../../docs/reference/classic.zh-CN.md?raw';
import commandLine from '../../../docs/reference/command-line.md?raw';
import commandLineZh from '../../../docs/reference/command-line.zh-CN.md?raw';
import downtime from '../../../docs/reference/downtime.md?raw';
import downtimeZh from '../../../docs/reference/downtime.zh-CN.md?raw';
import etcdHosts from '../../../docs/reference/etcd-hosts.md?raw';
import etcdHostsZh from '../../../docs/reference/etcd-hosts.zh-CN.md?raw';
import formats from '../../../docs/reference/formats.md?raw';
import formatsZh from '../../../docs/reference/formats.zh-CN.md?raw';
import glossary from '../../../docs/reference/glossary.md?raw';
import glossaryZh from '../../../docs/reference/glossary.zh-CN.md?raw';
import kubeconfigs from '../../../docs/reference/kubeconfigs.md?raw';
import kubeconfigsZh from '../../../docs/reference/kubeconfigs.zh-CN.md?raw';
import networking from '../../../docs/reference/networking.md?raw';
import networkingZh from '../../../docs/reference/networking.zh-CN.md?raw';
import releases from '../../../docs/reference/releases.md?raw';
import releasesZh from '../../../docs/reference/releases.zh-CN.md?raw';
import requirements from '../../../docs/reference/requirements.md?raw';
import requirementsZh from '../../../docs/reference/requirements.zh-CN.md?raw';
import json from '../../../docs/json.md?raw';
import spec from '../../../docs/spec.md?raw';
import workspace from '../../../docs/reference/workspace.md?raw';
import workspaceZh from '../../../docs/reference/workspace.zh-CN.md?raw';
import type { Language, LocalizedText } from '../../../shared/model/language.ts';
import { headingAnchor, type Chapter, parseChapter } from './sections.ts';

/** The files of docs/handbook in the order in which they are read. */
const handbook: Readonly<Record<string, LocalizedText>> = {
  installing: { en: installing, zh: installingZh },
  tasks: { en: tasks, zh: tasksZh },
  symptoms: { en: symptoms, zh: symptomsZh },
  operations: { en: operations, zh: operationsZh },
  recovery: { en: recovery, zh: recoveryZh },
  adopting: { en: adopting, zh: adoptingZh },
  packages: { en: packages, zh: packagesZh },
  bastions: { en: bastions, zh: bastionsZh },
  security: { en: security, zh: securityZh },
};

/** A generated page says how it is regenerated, which is no concern of an operator. */
const withoutMakersNote = (page: string): string => page.replace(/^.*`npx vitest .*$/gm, '');

/** docs/spec.md has one language after the other, each under a title of its own. */
const [specEn = '', specZh = ''] = withoutMakersNote(spec)
  .replace(/^\[中文\].*$/m, '')
  .split(/^(?=# )/m);

/** The files of docs/reference, and two generated pages. A URL has only the name, so none may be that of a chapter above. */
const reference: Readonly<Record<string, LocalizedText>> = {
  spec: { en: specEn, zh: specZh },
  requirements: { en: requirements, zh: requirementsZh },
  downtime: { en: downtime, zh: downtimeZh },
  networking: { en: networking, zh: networkingZh },
  'etcd-hosts': { en: etcdHosts, zh: etcdHostsZh },
  applications: { en: applications, zh: applicationsZh },
  releases: { en: releases, zh: releasesZh },
  kubeconfigs: { en: kubeconfigs, zh: kubeconfigsZh },
  workspace: { en: workspace, zh: workspaceZh },
  bundles: { en: bundles, zh: bundlesZh },
  formats: { en: formats, zh: formatsZh },
  addresses: { en: addresses, zh: addressesZh },
  'command-line': { en: commandLine, zh: commandLineZh },
  json: { en: withoutMakersNote(json), zh: withoutMakersNote(json) },
  classic: { en: classic, zh: classicZh },
  glossary: { en: glossary, zh: glossaryZh },
};

/** The handbook in a language, followed by the reference pages. */
export const loadChapters = (language: Language): readonly Chapter[] =>
  [...Object.entries(handbook), ...Object.entries(reference)].map(([name, text]) => parseChapter(name, text[language]));

export const isReference = ({ name }: Chapter): boolean => Object.hasOwn(reference, name);

/** The position of a section, by the anchor of its English title. */
export function findSectionIndex(name: string | undefined, anchor: string): number | undefined {
  const sections = loadChapters('en').find((chapter) => chapter.name === name)?.sections ?? [];
  const index = sections.findIndex(({ title }) => headingAnchor(title) === anchor);
  return index < 0 ? undefined : index;
}
