/** A command line of kubectl: its words, and its options with their values. */
export interface KubectlArgs {
  readonly words: readonly string[];
  readonly option: (name: string) => string | undefined;
}

/** Options whose value is the next word, unless it is given with `=`. */
const valueOptions: Readonly<Record<string, string>> = {
  '-n': '--namespace',
  '-o': '--output',
  '-l': '--selector',
  '-f': '--filename',
  '--namespace': '--namespace',
  '--output': '--output',
  '--field-selector': '--field-selector',
  '--kubeconfig': '--kubeconfig',
  '--request-timeout': '--request-timeout',
  '--for': '--for',
  '--timeout': '--timeout',
  '--server': '--server',
  '--certificate-authority': '--certificate-authority',
  '--client-certificate': '--client-certificate',
  '--client-key': '--client-key',
  '--raw': '--raw',
  // of helm
  '--filter': '--filter',
  '--labels': '--labels',
  '--selector': '--selector',
  '--values': '--values',
};

/** Parses kubectl's arguments. */
export function parseKubectlArgs(argv: readonly string[]): KubectlArgs {
  const options = new Map<string, string>();
  const words: string[] = [];
  const rest = argv.slice(1);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name = '', value] = /^(-[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (word === '--') words.push(...rest.splice(0));
    else if (name === '') words.push(word);
    else if (value === undefined && name in valueOptions) options.set(valueOptions[name] ?? name, rest.shift() ?? '');
    else options.set(valueOptions[name] ?? name, value ?? 'true');
  }
  return { words, option: (name) => options.get(name) };
}
