import { z } from 'zod';
import { phases } from '../../plan/phases.ts';
import { problem } from '../../problems/problem-schema.ts';
import type { RunEvent } from './event.ts';
import type { Skip } from './skipping.ts';
import { faultNames } from '../../plan/resources/fault.ts';

const at = z.int().min(0).describe('milliseconds since the epoch');
const step = z.string().min(1);
const bytes = z.int().min(0).describe('in bytes');
const problems = z.array(problem);

/** The schema of a stored `Skip`. */
export const skip: z.ZodType<Skip> = z.strictObject({ step, by: z.string().min(1).max(512), at });

const summary = z.strictObject({
  id: step,
  phase: z.enum(phases),
  title: z.string(),
  host: z.string(),
  skippable: z.literal(true).optional().describe('whether a run may go on without it'),
});

const availability = z.strictObject({
  probe: z.string().describe('such as `api`, `dns` or `Service default/shop`'),
  sent: z.int().min(0).describe('0 if it could not be measured'),
  failed: z.int().min(0),
  outages: z.array(z.strictObject({ from: at, to: at })).describe('the longest times in which no request succeeded'),
});

const fault = z.enum(faultNames);
export const faultResult = z.strictObject({
  fault,
  host: z.string(),
  from: z.string().describe('the node that sent the requests'),
  isBalanced: z.boolean().describe('whether a load balancer is in front of the API servers'),
  injectedAt: at,
  healedAt: at,
  recoveredAt: at.optional().describe('when the health checks passed again'),
  endedAt: at,
  holders: z.array(z.string()).optional().describe('the hosts that had the VIP late in the fault'),
  probes: z.array(
    availability.extend({
      budgetMs: z.int().min(0).describe('the longest outage that passes'),
      errors: z.array(z.strictObject({ from: at, to: at })).describe('the times in which any request failed'),
    }),
  ),
});

/** The schema of a `RunEvent` from a journal or another process. */
export const runEvent: z.ZodType<RunEvent> = z.discriminatedUnion('type', [
  z.strictObject({
    at,
    type: z.literal('run-started'),
    run: z.string(),
    cluster: z.string(),
    steps: z.array(summary),
    leftOut: problems.optional().describe('why hosts are not part of the run'),
    speed: z.number().positive().optional().describe('practice only: how many times as fast as real hosts'),
  }),
  z.strictObject({
    at,
    type: z.literal('cleanup-started'),
    steps: z.array(summary).describe('added after a failure or a cancel'),
  }),
  z.strictObject({ at, type: z.literal('step-started'), step }),
  z.strictObject({ at, type: z.literal('step-progress'), step, sent: bytes, total: bytes }),
  z.strictObject({ at, type: z.literal('resource-changing'), step, what: z.string().describe('such as `file /etc/hosts`') }),
  z.strictObject({ at, type: z.literal('resource-changed'), step, what: z.string() }),
  z.strictObject({ at, type: z.literal('step-output'), step, line: z.string().describe('what a command on the host printed') }),
  z.strictObject({ at, type: z.literal('step-waiting'), step, what: z.string().describe('such as `nodes-ready: w1`') }),
  z.strictObject({ at, type: z.literal('fault-injected'), step, fault, host: z.string() }),
  z.strictObject({ at, type: z.literal('fault-measured'), step, result: faultResult }),
  z.strictObject({ at, type: z.literal('step-skipped'), step, by: z.string().describe('who decided it'), decided: at }),
  z.strictObject({
    at,
    type: z.literal('step-finished'),
    step,
    outcome: z.enum(['satisfied', 'changed', 'skipped', 'failed', 'cancelled']),
    problems,
  }),
  z.strictObject({
    at,
    type: z.literal('run-finished'),
    outcome: z.enum(['success', 'failed', 'cancelled']),
    problems,
    skipped: z.array(step).optional().describe('steps that were left out'),
    availability: z.array(availability).optional().describe('what was measured meanwhile'),
  }),
]);
