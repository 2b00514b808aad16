// Loaded before a program, it delays what that program sends to port 22 by 50 ms. Unlike netem, this works on every kernel.
import { Socket } from 'node:net';
import { setTimeout } from 'node:timers';

for (const name of ['write', 'end']) {
  const original = Socket.prototype[name];
  Socket.prototype[name] = function (...args) {
    if (this.remotePort !== 22) return original.apply(this, args);
    setTimeout(() => this.writable && original.apply(this, args), 50);
    return name === 'write' ? true : this;
  };
}
