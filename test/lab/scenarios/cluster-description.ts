// Describes files and Kubernetes objects as lines that are the same for two deployments of one spec.
import { createPublicKey, type KeyObject, X509Certificate } from 'node:crypto';
import { load } from 'js-yaml';
import { z } from 'zod';

/** Values that differ in every deployment. */
const placeholders: readonly (readonly [RegExp, string])[] = [
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UID'],
  [/\b[\da-f]{32}\b/g, 'UID'],
  [/\b\d{4}-\d\d-\d\d(T[\d:.]+Z|(-\d\d){3})?/g, 'TIME'],
  // in the names of the kubelet's self-signed certificates
  [/@\d{10}\b/g, '@TIME'],
  [/\b([\da-f]{2}:){5}[\da-f]{2}\b/g, 'MAC'],
  // nodes get their pod subnets in the order in which they register
  [/\b10\.244\.\d+\.0\/24\b/g, 'POD-SUBNET'],
];

const normalize = (line: string): string => placeholders.reduce((text, [pattern, name]) => text.replace(pattern, name), line);

/** Fields that hold the history of an object. */
const historyFields = new Set([
  ...['resourceVersion', 'generation', 'creationTimestamp', 'managedFields', 'status'],
  ...['kubernetes.io/config.seen', 'kubernetes.io/config.hash', 'kubernetes.io/config.mirror'],
  ...['deployment.kubernetes.io/revision', 'deprecated.daemonset.template.generation'],
]);

const describeKey = ({ asymmetricKeyType, asymmetricKeyDetails: details }: KeyObject): string =>
  `${asymmetricKeyType ?? ''} ${details?.modulusLength ?? details?.namedCurve ?? ''}`;

/** Certificates by their names, usages and validity; keys only by their algorithm. */
function describePem(path: string, text: string): string[] {
  return [...text.matchAll(/-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----/g)].flatMap(([block, label = ''], index) => {
    const at = `${path} #${index + 1}`;
    if (label !== 'CERTIFICATE') return [`${at} ${label}: ${describeKey(createPublicKey(block))}`];
    const certificate = new X509Certificate(block);
    const days = Math.round((Date.parse(certificate.validTo) - Date.parse(certificate.validFrom)) / 86_400_000);
    const formatName = (name: string) => name.split('\n').sort().join(', ');
    return [
      `${at} subject: ${formatName(certificate.subject)}`,
      `${at} issuer: ${formatName(certificate.issuer)}`,
      `${at} key: ${describeKey(certificate.publicKey)}; CA: ${String(certificate.ca)}; ${days} days`,
      ...(certificate.subjectAltName?.split(', ') ?? []).map((name) => `${at} SAN: ${name}`),
      // undefined without that extension, despite its type
      ...(z.array(z.string()).optional().parse(certificate.keyUsage) ?? []).map((usage) => `${at} usage: ${usage}`),
    ];
  });
}

function tryParseYaml(text: string): unknown {
  try {
    return load(text);
  } catch {
    return undefined;
  }
}

function describeText(path: string, text: string): string[] {
  if (text.trimStart().startsWith('-----BEGIN ')) return describePem(path, text);
  // kubeconfigs embed certificates and keys
  if (/(certificate|authority|key)-data$/.test(path)) return describePem(path, Buffer.from(text, 'base64').toString());
  const lines = text.trim().split('\n');
  const document = lines.length > 1 ? tryParseYaml(text) : undefined;
  return typeof document === 'object' && document !== null
    ? describeValue(path, document)
    : lines.map((line) => `${path} = ${line}`);
}

const named = z.object({ name: z.string() });

/** One line for each leaf. The order of a list is ignored. */
function describeValue(path: string, value: unknown): string[] {
  if (typeof value === 'string') return describeText(path, value);
  if (typeof value !== 'object' || value === null || value instanceof Date || Object.keys(value).length === 0)
    return [`${path} = ${JSON.stringify(value)}`];
  if (Array.isArray(value))
    return value.flatMap((item: unknown) => {
      const name = named.safeParse(item).data?.name;
      return name === undefined ? [`${path}[] = ${JSON.stringify(item)}`] : describeValue(`${path}[${name}]`, item);
    });
  return (
    Object.entries(value)
      // cluster-info has a signature for the bootstrap token, until that expires after a minute
      .filter(([key]) => !historyFields.has(key) && !key.startsWith('jws-kubeconfig-'))
      .flatMap(([key, child]) => describeValue(`${path}.${key}`, child))
  );
}

/** A command that prints a line for each file below `roots`: path, attributes and content in base64, separated by tabs. */
export const dumpFilesCommand = (roots: string): string =>
  `find ${roots} | sort | while read -r path; do find "$path" -maxdepth 0 -printf '%p\\t%y %m %u:%g %l\\t'; ` +
  'if [ -f "$path" ] && [ ! -L "$path" ]; then base64 -w0 "$path"; fi; echo; done';

/** @param dump the output of `dumpFilesCommand` */
export const describeFiles = (dump: string): string[] =>
  dump
    .split('\n')
    .filter((line) => line !== '')
    .flatMap((line) => {
      const [path = '', attributes = '', content = ''] = line.split('\t');
      return [
        `${path} ${attributes.trim()}`,
        ...(content === '' ? [] : describeText(path, Buffer.from(content, 'base64').toString())),
      ];
    })
    .map(normalize);

const objectList = z.object({
  items: z.array(
    z.looseObject({
      kind: z.string(),
      type: z.unknown().optional(),
      data: z.record(z.string(), z.unknown()).optional(),
      metadata: z.looseObject({ name: z.string(), namespace: z.string().optional(), generateName: z.string().optional() }),
    }),
  ),
});

/**
 * Leaves out the bootstrap token, which expires after a minute, the values of Secrets, and pods that a controller creates from its
 * template.
 * @param json the output of `kubectl get -o json`
 */
export const describeObjects = (json: string): string[] =>
  objectList
    .parse(JSON.parse(json))
    .items.filter(({ type, metadata }) => type !== 'bootstrap.kubernetes.io/token' && metadata.generateName === undefined)
    .flatMap((object) => {
      const { kind, data = {}, metadata } = object;
      const id = [kind, metadata.namespace ?? [], metadata.name].flat().join('/');
      return describeValue(`${id} `, kind === 'Secret' ? { ...object, data: Object.keys(data) } : object);
    })
    .map(normalize);
