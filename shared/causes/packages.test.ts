import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'packages-locked',
    title: 'names the process that holds the lock, if the message contains it',
    matches: [
      [
        'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 2448 (unattended-upgr)\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?',
        'unattended-upgr',
      ],
    ],
    ignores: ['Could not open /var/lib/dpkg/status'],
  },
  {
    id: 'packages-half-done',
    title: "is recognised by apt's message",
    matches: [["E: dpkg was interrupted, you must manually run 'sudo dpkg --configure -a' to correct the problem."]],
    ignores: ['dpkg: warning: files list file for package is missing'],
  },
]);
