import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { normalizePathInput } from '../../../shared/spec/draft/normalize.ts';
import { findMount } from '../../../shared/cluster/facts/find-mount.ts';
import { defaultStorage } from '../../../shared/spec/resolve.ts';
import { useLongList } from '../../components/long-list.tsx';
import { DiskMeter } from '../../components/meter.tsx';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import type { Hosts } from '../../store/hosts.ts';

/** The data directories of the connected nodes with their free space, the smallest first. */
export function FreeSpace({ draft, hosts }: { readonly draft: Draft; readonly hosts: Hosts }) {
  const messages = useMessages(networkMessages);
  const language = useLanguage();
  const rows = draft.nodes
    .flatMap((node) => {
      const host = hosts.get(node.name);
      if (host?.state !== 'probed') return [];
      const [nodeRoot, clusterRoot] = [normalizePathInput(node.storageRoot), normalizePathInput(draft.storage.root)];
      const clusterDirectory =
        normalizePathInput(draft.storage.containerd) ||
        (clusterRoot === '' ? defaultStorage.containerd : `${clusterRoot}/containerd`);
      const containerd = nodeRoot === '' ? clusterDirectory : `${nodeRoot}/containerd`;
      const mount = findMount(containerd, host.facts.mounts);
      return mount === undefined
        ? []
        : [{ name: node.name, directory: containerd, free: mount.freeBytes, size: mount.sizeBytes }];
    })
    .sort((a, b) => a.free - b.free);
  const { visibleRows, filter, showMore } = useLongList(rows);
  if (rows.length === 0) return <p className="quiet">{messages.freeSpacePending}</p>;
  return (
    <>
      {filter}
      <table className="plain">
        <caption className="quiet">{messages.free}</caption>
        <thead>
          <tr>
            <th scope="col">{messages.node}</th>
            <th scope="col">{messages.directory}</th>
            <th scope="col">{messages.used}</th>
            <th scope="col" className="right">
              {messages.freeSpace}
            </th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map(({ name, directory, free, size }) => (
            <tr key={name}>
              <td className="mono">{name}</td>
              <td className="mono">{directory}</td>
              <td>
                <DiskMeter free={free} size={size} label={`${messages.used}: ${formatByteSize(size - free, language)}`} />
              </td>
              <td className="right number">{formatByteSize(free, language)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </>
  );
}
