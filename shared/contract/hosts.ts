import { z } from 'zod';
import { hostFacts } from '../model/facts.ts';
import { call, stream } from './define.ts';
import { problem } from '../problems/problem-schema.ts';
import { host, nothing, path } from './scalars.ts';

/** A question that only the operator can answer. The run or survey (a read-only probe of hosts) waits for the answer. */
export const question = z.strictObject({
  id: z.string(),
  host,
  /** The content of the prompt. */
  ask: z.discriminatedUnion('kind', [
    /** First connection: confirm the host key's fingerprint. */
    z.strictObject({ kind: z.literal('trust'), address: z.string(), fingerprint: z.string() }),
    /** Prompts of the SSH server at login, such as for one-time codes. */
    z.strictObject({
      kind: z.literal('prompts'),
      instruction: z.string(),
      prompts: z.array(z.strictObject({ text: z.string(), echo: z.boolean() })),
    }),
  ]),
});
export type Question = z.infer<typeof question>;

/** The progress of probing a host. */
export const surveyEvent = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('connecting'), host }),
  z.strictObject({ type: z.literal('question'), question }),
  z.strictObject({ type: z.literal('connected'), host }),
  z.strictObject({ type: z.literal('facts'), host, facts: hostFacts }),
  z.strictObject({ type: z.literal('problem'), host, problems: z.array(problem).min(1) }),
]);
export type SurveyEvent = z.infer<typeof surveyEvent>;

/** The latest facts about a host, and the address it was reached at. */
export const probedHostSchema = z.strictObject({ host, address: z.string().max(253), facts: hostFacts });
export type StoredHostFacts = z.infer<typeof probedHostSchema>;

/** Calls that connect to hosts and probe them; they change nothing there. */
export const hosts = {
  /**
   * Connects to the hosts of the spec and probes each as soon as it is connected. The spec may be incomplete; if it is empty, the
   * saved draft is used, with the given hosts or all. If the draft has an external registry, a host's facts are sent again after
   * the registry was tested from it. A host that fails does not stop the others. Ends when every host has facts or problems. With
   * a complete spec the hosts also run the connectivity check, and their facts are sent once more.
   */
  'hosts.survey': stream(z.strictObject({ dir: path, spec: z.string(), hosts: z.array(host).optional() }), surveyEvent),
  /** The facts of the latest survey, as stored in the workspace. Empty if there was no survey. */
  'hosts.seen': call(z.strictObject({ dir: path }), z.array(probedHostSchema)),
  /** Answers a question; `null` declines. */
  'questions.answer': call(z.strictObject({ id: z.string(), answers: z.array(z.string()).nullable() }), nothing),
  /** The trusted host keys, and the same as the lines of an OpenSSH known_hosts file. */
  'hosts.keys': call(
    z.strictObject({ dir: path }),
    z.strictObject({
      keys: z.array(
        z.strictObject({
          host: z.string().optional().describe('`[ADDRESS]:PORT`; absent if it is hashed and not in the spec'),
          type: z.string(),
          fingerprint: z.string(),
        }),
      ),
      lines: z.array(z.string()),
    }),
  ),
  /** Trusts the keys in an OpenSSH known_hosts file. `conflicts` are the hosts whose other key was kept. @throws `workspace.unusable` */
  'hosts.importKeys': call(
    z.strictObject({ dir: path, path }),
    z.strictObject({ added: z.int(), known: z.int(), skipped: z.int(), conflicts: z.array(z.string()) }),
  ),
  /** Removes the stored host key of an address, after the operator has found out why the key changed. */
  'hosts.forgetKey': call(z.strictObject({ dir: path, address: z.string(), port: z.number() }), nothing),
};
