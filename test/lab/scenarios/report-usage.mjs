// Preloaded into a process, this prints what it has used when it ends. usage.ts reads the line.
import { readFileSync, writeSync } from 'node:fs';

process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  // not `maxRSS`, which a process inherits from the one that starts it
  const [, peakKiB] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8'));
  writeSync(2, `\nused ${(user + system) / 1e6} s and ${peakKiB / 1024} MiB\n`);
});
