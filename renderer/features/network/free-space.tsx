import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { plainPath } from '../../../shared/spec/draft/lists.ts';
import { mountOf } from '../../../shared/cluster/facts/mount-of.ts';
import { defaultStorage } from '../../../shared/spec/resolve.ts';
import { useLongList } from '../../components/long-list.tsx';
import { DiskMeter } from '../../components/meter.tsx';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import type { Hosts } from '../../store/hosts.ts';

/** The data directories of the connected nodes with their free space, the smallest first. */
export function FreeSpace({ draft, hosts }: { readonly draft: Draft; readonly hosts: Hosts }) {
  const messages = useWords(networkWords);
  const language = useLanguage();
  const rows = draft.nodes
    .flatMap((node) => {
      const host = hosts.get(node.name);
      if (host?.state !== 'known') return [];
      const [nodeRoot, clusterRoot] = [plainPath(node.storageRoot), plainPath(draft.storage.root)];
      const clusterDirectory =
        plainPath(draft.storage.containerd) || (clusterRoot === '' ? defaultStorage.containerd : `${clusterRoot}/containerd`);
      const containerd = nodeRoot === '' ? clusterDirectory : `${nodeRoot}/containerd`;
      const mount = mountOf(containerd, host.facts.mounts);
      return mount === undefined
        ? []
        : [{ name: node.name, directory: containerd, free: mount.freeBytes, size: mount.sizeBytes }];
    })
    .sort((a, b) => a.free - b.free);
  const { shown: visibleRows, filter, more: showMore } = useLongList(rows);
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
                <DiskMeter free={free} size={size} label={`${messages.used}: ${bytes(size - free, language)}`} />
              </td>
              <td className="right number">{bytes(free, language)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </>
  );
}
