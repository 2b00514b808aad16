import { practicePackages } from '../../../../shared/bundle/practice/practice.ts';
import type { Machine } from '../../simulator/machine/machine.ts';
import { type Call, simulateDelay, type SimulatedCommand } from '../../simulator/program/program.ts';

/** The simulator's package manager. A simulated package's content is its name and its version. */
export const patchCommands: readonly SimulatedCommand[] = [
  { program: 'sh', matches: (argv) => argv[3] === 'list-packages', run: listPackages },
  { program: 'sh', matches: (argv) => argv[3] === 'update-packages', run: updatePackages },
  { program: 'sh', matches: (argv) => argv[6]?.startsWith('sshd -t') === true, run: passBootCheck },
];

const database = '/var/lib/dpkg/updated';

const versionOf = ({ files }: Machine, name: string): string | undefined => files.text(`${database}/${name}`);

function listPackages({ machine, print }: Call): number {
  print('deb\n');
  for (const { name, installed } of practicePackages) print(`${name} ${versionOf(machine, name) ?? installed} amd64 ii \n`);
  return 0;
}

async function updatePackages(call: Call): Promise<number> {
  const [, , script = '', , store = '', , ...blobs] = call.argv;
  const { files } = call.machine;
  await simulateDelay(call, 20_000);
  for (const blob of blobs) {
    const [name, version] = files.text(`${store}/${blob}`)?.split(' ') ?? [];
    if (version === undefined) return 1;
    files.write(`${database}/${name ?? ''}`, 0o644, version);
  }
  files.write(script.slice(script.lastIndexOf('>') + 1), 0o600, '');
  call.machine.touch();
  return 0;
}

function passBootCheck({ argv: [, , , marker = ''], machine }: Call): number {
  machine.files.write(marker, 0o600, '');
  machine.touch();
  return 0;
}
