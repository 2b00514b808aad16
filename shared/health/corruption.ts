// Files that exist and are of no use: configuration that does not parse, and keys that are corrupt or belong to no certificate.
import { loadAll } from 'js-yaml';
import { parse as parseToml } from 'smol-toml';
import type { TrackedFile } from './tracked.ts';

export type Corruption = 'corrupt' | 'mismatched';

/** Whether the program that reads a configuration file could parse this text. */
export function isParsable(path: string, text: string): boolean {
  if (text.includes('\0')) return false;
  try {
    if (path.endsWith('.toml')) return Object.keys(parseToml(text)).length > 0;
    if (/\.(yaml|json)$/.test(path))
      // Kubernetes takes the last of two equal keys
      return loadAll(text, { json: true, maxDepth: 100 }).some((one) => typeof one === 'object' && one !== null);
  } catch {
    return false;
  }
  if (path.endsWith('.env')) return /^\s*(\w+\s*=|#)/m.test(text);
  return !/\.(service|timer)$/.test(path) || /^\s*\[\w+\]/m.test(text);
}

/** The `$0` of the script. */
export const contentScriptName = 'contents';

/** For each line `PATH<tab>FORM<tab>PIECE`: whether the file, without its line ends, matches both expressions. It prints nothing of the file. */
const script = `while IFS=$'\\t' read -r path form piece; do
  [[ -s $path && -f $path ]] || continue
  IFS= read -rd '' -n 262144 text <"$path" && ((\${#text} < 262144)) && text= form=.
  text=\${text//[$'\\r\\n']/}
  if [[ ! $text =~ $form ]]; then echo "corrupt $path"; elif [[ ! $text =~ $piece ]]; then echo "mismatched $path"; fi
done <<<"$1" && echo done`;

const pem = (type: string): string => `-----BEGIN [A-Z ]*${type}-----[A-Za-z0-9+/=]+-----END [A-Z ]*${type}-----`;

function formOf(file: TrackedFile): string {
  const { path } = file;
  if (publicFileOf(file) !== undefined) return pem('PRIVATE KEY');
  if (path.endsWith('.pub')) return pem('(PUBLIC KEY|CERTIFICATE)');
  if (path.endsWith('.crt')) return pem('CERTIFICATE');
  return path.endsWith('.conf') && path.startsWith('/etc/kubernetes/') ? 'server"?:.*users"?:|users"?:.*server"?:' : '^';
}

/** The file with the public part of a private key. */
export function publicFileOf({ path, certificate, leaf }: TrackedFile): string | undefined {
  const storage = leaf?.on?.storage;
  if (storage?.as === 'pair') return path === storage.key ? storage.certificate : undefined;
  if (certificate === 'with-key') return path;
  return path.endsWith('.key') ? path.replace(/key$/, path.endsWith('/sa.key') ? 'pub' : 'crt') : undefined;
}

/**
 * The command that checks these files on their host, so that no key leaves it. An RSA or ECDSA key contains its public key, so
 * it matches if it has a piece of that.
 * @param pieces by the file with the public keys: base64 of which a matching private key has one
 */
export function contentQuery(files: readonly TrackedFile[], pieces: ReadonlyMap<string, readonly string[]>): string[] {
  const checks = files.map((file) => {
    const wanted = (pieces.get(publicFileOf(file) ?? '') ?? []).map((piece) => piece.replaceAll('+', '[+]')).join('|');
    return [file.path, formOf(file), wanted === '' ? '^' : `PRIVATE KEY-----[^-]*(${wanted})`].join('\t');
  });
  // one argument, because the node helper starts a process to decode each
  return ['bash', '--norc', '-c', script, contentScriptName, checks.join('\n')];
}

/** Parses the output of `contentQuery`; undefined if the script did not finish. */
export const parseCorruption = (output: string): Map<string, Corruption> | undefined =>
  /^done$/m.test(output)
    ? new Map(
        [...output.matchAll(/^(corrupt|mismatched) (.+)$/gm)].map(([, how, path = '']) => [
          path,
          how === 'corrupt' ? how : 'mismatched',
        ]),
      )
    : undefined;
