import { createHash } from 'node:crypto';
import type { PublicKey } from 'openpgp';
import { verifyDetached, untrustedRepositoryError } from './signature.ts';

// References: https://rpm-software-management.github.io/rpm/manual/format_v4.html and signatures_digests.html

const leadBytes = 96;
const signatureTags = { rsa: 268, dsa: 267, rsaWithPayload: 1002, dsaWithPayload: 1005 } as const;
const tags = { name: 1000, payloadSha256: 5092 } as const;

interface Header {
  /** The offset of the header's end in the file. */
  readonly end: number;
  readonly bytes: (tag: number) => Buffer | undefined;
  readonly text: (tag: number) => string | undefined;
}

/** A header is a list of entries (tag, type, offset, count), followed by their values. */
function parseHeader(rpm: Buffer, start: number): Header | undefined {
  if (rpm.length < start + 16 || rpm.readUInt32BE(start) !== 0x8eade801) return undefined;
  const valuesStart = start + 16 + 16 * rpm.readUInt32BE(start + 8);
  const end = valuesStart + rpm.readUInt32BE(start + 12);
  if (end > rpm.length) return undefined;
  const entry = (tag: number): { value: Buffer; count: number } | undefined => {
    for (let at = start + 16; at < valuesStart; at += 16)
      if (rpm.readUInt32BE(at) === tag)
        return { value: rpm.subarray(valuesStart + rpm.readUInt32BE(at + 8), end), count: rpm.readUInt32BE(at + 12) };
    return undefined;
  };
  return {
    end,
    bytes: (tag) => {
      const found = entry(tag);
      return found?.value.subarray(0, found.count);
    },
    text: (tag) => entry(tag)?.value.toString('utf8', 0, 1024).split('\0')[0],
  };
}

/**
 * Verifies a package by its own signature, as `gpgcheck=1` does, and that it is the package that the unsigned metadata named.
 * @throws {ProblemError} `build.repository-untrusted`
 */
export async function verifyRpm(rpm: Buffer, name: string, keys: PublicKey[], sourceUrl: string): Promise<void> {
  const signatures = parseHeader(rpm, leadBytes);
  const start = Math.ceil((signatures?.end ?? 0) / 8) * 8;
  const header = signatures && parseHeader(rpm, start);
  if (!header) throw untrustedRepositoryError(sourceUrl, 'not an rpm package');
  const headerSignature = signatures.bytes(signatureTags.rsa) ?? signatures.bytes(signatureTags.dsa);
  const fullSignature = signatures.bytes(signatureTags.rsaWithPayload) ?? signatures.bytes(signatureTags.dsaWithPayload);
  // since rpm 4.14 the header has the payload's digest, so its signature covers everything
  const isCovered = header.text(tags.payloadSha256) === createHash('sha256').update(rpm.subarray(header.end)).digest('hex');
  if (headerSignature && isCovered) await verifyDetached(rpm.subarray(start, header.end), headerSignature, keys, sourceUrl);
  else if (fullSignature) await verifyDetached(rpm.subarray(start), fullSignature, keys, sourceUrl);
  else throw untrustedRepositoryError(sourceUrl, headerSignature ? 'its signature does not cover its content' : 'no signature');
  if (header.text(tags.name) !== name) throw untrustedRepositoryError(sourceUrl, `it is not the package ${name}`);
}
