import { join } from 'node:path';

/** The file of the shared state. Its name is part of the format. */
export const practiceFile = (dir: string): string => join(dir, 'harbour.json');
export const hostsDirectory = (dir: string): string => join(dir, 'hosts');
export const hostFile = (dir: string, name: string): string => join(hostsDirectory(dir), `${name}.json`);
