import { z } from 'zod';
import { requireSuccess, type Answer, type NodeRequest, type Payload } from './request.ts';

// Requests about containerd's images. Each `verb` is a subcommand of Barque's helper script on the host, and `limitAt` is the
// index of the argument that is its timeout.

const lines = (answer: Answer): string[] =>
  requireSuccess(answer)
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '');

/** An image in containerd's namespace k8s.io. */
export interface ImageState {
  readonly name: string;
  readonly digest: string;
  readonly pinned: boolean;
}

const maxFilters = 50;
const onlyPinned = ',labels."io.cri-containerd.pinned"==pinned';

/**
 * The images that containerd has; empty if it does not run. ctr reads the manifests of each image that it lists, which is slow.
 * @param prefixes if there are any, images whose names begin with none of them may be left out
 * @param which with prefixes, images that are not pinned may be left out too
 */
export const queryImages = (socket: string, prefixes: readonly string[] = [], which?: 'pinned'): NodeRequest<ImageState[]> => ({
  verb: 'images',
  args: [
    socket,
    '30',
    ...(prefixes.length > maxFilters ? [] : prefixes.map((prefix) => `name~="^${prefix}"${which ? onlyPinned : ''}`)),
  ],
  limitAt: 1,
  seconds: 60,
  // REF TYPE DIGEST SIZE PLATFORMS LABELS
  read: (answer) =>
    lines(answer)
      .slice(1)
      .flatMap((line) => {
        const [name, , digest] = line.split(/\s+/);
        if (name === undefined || !/^sha256:[0-9a-f]{64}$/.test(digest ?? '')) return [];
        return [{ name, digest: digest ?? '', pinned: /[\s,]io\.cri-containerd\.pinned=pinned(,|\s|$)/.test(line) }];
      }),
});

/** The digests in containerd's content store; empty if it does not run. */
export const queryContentStore = (socket: string): NodeRequest<ReadonlySet<string>> => ({
  verb: 'content',
  args: [socket, '30'],
  limitAt: 1,
  seconds: 60,
  read: (answer) => new Set(lines(answer).map((line) => z.string().max(200).parse(line.trim()))),
});

/** An archive in pieces: each is a number of bytes that are sent, or the digest of a blob that the host already has. */
export interface SegmentedPayload extends Payload {
  readonly pieces: readonly (number | string)[];
}

/**
 * Imports an OCI archive, unpacks it and pins its images. Their names come from the index's `io.containerd.image.name`
 * annotations.
 */
export const importImages = (socket: string, archive: Payload & Partial<SegmentedPayload>): NodeRequest<void> => ({
  verb: 'import',
  args: [String(archive.size), socket, ...(archive.pieces ?? [archive.size]).map(pieceName)],
  seconds: 600,
  long: true,
  payload: archive,
  read: (answer) => void requireSuccess(answer),
});

const pieceName = (piece: number | string): string =>
  typeof piece === 'number' ? String(piece) : `/${piece.replace('sha256:', '')}`;

/** Protects existing images from the kubelet's garbage collection. */
export const pin = (socket: string, names: readonly string[]): NodeRequest<void> => ({
  verb: 'pin',
  args: [socket, ...names],
  seconds: 60,
  read: (answer) => void requireSuccess(answer),
});

export const unpin = (socket: string, names: readonly string[]): NodeRequest<void> => ({ ...pin(socket, names), verb: 'unpin' });
