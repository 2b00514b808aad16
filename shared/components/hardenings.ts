// The available hardening levels, each exported under its name in the spec.
export { standard } from './hardening/standard/definition.ts';
export { strict } from './hardening/strict/definition.ts';
