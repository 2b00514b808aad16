import { type Backup, parseBackupTime } from '../../cluster/backups/backup.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { publishedMarker } from '../ca-change/node-resources.ts';
import type { QueryResultLookup } from '../queries.ts';

/** Prints when the latest phase of a CA change was requested. */
export const caPhaseQuery = ['cat', publishedMarker];

/**
 * Whether a CA change has run since a backup, whose ConfigMaps then give pods other CAs until the controller manager corrects
 * them. Every phase sets `renewedAt`, a moment after it was requested.
 */
export const haveCasChanged = (masters: readonly SiteNode[], { record }: Backup, resultOf: QueryResultLookup): boolean =>
  masters.some(({ name }) => {
    const [requestedAt] = /^\d{8}-\d{6}/.exec(resultOf({ host: name, argv: caPhaseQuery }).output) ?? [];
    return requestedAt !== undefined && parseBackupTime(requestedAt) > (record.renewedAt ?? 0);
  });
