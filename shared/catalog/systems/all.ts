import { anolis } from './anolis.ts';
import { centos, centosStream } from './centos.ts';
import { debian } from './debian.ts';
import { kylin } from './kylin.ts';
import { openeuler } from './openeuler.ts';
import { almalinux, oracle, rhel, rocky } from './red-hat.ts';
import type { System } from './system.ts';
import { ubuntu } from './ubuntu.ts';
import { uos } from './uos.ts';

/** The known operating systems, by their names in a bundle. A host may run one that is not listed. */
export const systems: Readonly<Record<string, System>> = {
  ...debian,
  ...ubuntu,
  ...rhel,
  ...rocky,
  ...almalinux,
  ...oracle,
  ...centos,
  ...centosStream,
  ...openeuler,
  ...kylin,
  ...anolis,
  ...uos,
};

/** A system's name in a bundle: debian12, rocky9, openeuler22.03. Rebuilds of Red Hat share packages by major version. */
export function systemId({ os }: { readonly os: { readonly id: string; readonly version: string } }): string {
  const usesFullVersion = ['ubuntu', 'openeuler'].includes(os.id.toLowerCase());
  return `${os.id.toLowerCase()}${usesFullVersion ? os.version : (os.version.split('.')[0] ?? '')}`;
}

/** The name of the package with the extra modules for a host's kind of kernel, without the version. */
export function extraModulesPackage(
  host: Parameters<typeof systemId>[0] & { readonly kernel?: string | undefined },
): string | undefined {
  const { modulesPackage, otherKernel } = systems[systemId(host)] ?? {};
  return otherKernel && host.kernel?.includes(otherKernel.versionMarker) === true ? otherKernel.modulesPackage : modulesPackage;
}
