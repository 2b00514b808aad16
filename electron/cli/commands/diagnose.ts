import { findWorkloadCause } from '../../../shared/causes/workloads.ts';
import { hasFailures, objectName } from '../../../shared/cluster/diagnostics/failures.ts';
import { listServices, logLimits, type LogSource } from '../../../shared/cluster/diagnostics/log-source.ts';
import { serviceLogs } from '../../../shared/cluster/node-details.ts';
import { listLoggedContainers, locatePodLog, readFailures, readLog } from '../../engine/use-cases/diagnostics.ts';
import { openDiagnostics } from '../../engine/use-cases/diagnosed-hosts.ts';
import { type Arguments, invalidValueError, missingArgumentError, UsageError } from '../arguments.ts';
import { formatTable } from '../columns.ts';
import { exit } from '../exit.ts';
import { formatFailures } from '../failures-text.ts';
import { jsonLine } from '../json-lines.ts';
import { openAnySession } from '../session.ts';
import type { Command } from './command.ts';

/** `barque diagnose`: lists what is failing in all namespaces. Exits with 1 if it lists a workload, a pod or a claim. */
export const diagnose: Command = async ({ arguments: args, console, signal }) => {
  const access = await openDiagnostics(await openAnySession(args, console, signal));
  const failures = await readFailures(access, undefined, signal);
  const withCause = <T extends { readonly evidence: readonly string[] }>(object: T) => {
    const cause = findWorkloadCause(object.evidence)?.cause.id;
    return { ...object, ...(cause !== undefined && { cause }) };
  };
  if (args.json)
    console.print(
      jsonLine({
        type: 'failures',
        ...failures,
        workloads: failures.workloads.map(withCause),
        pods: failures.pods.map(withCause),
        claims: failures.claims.map(withCause),
      }),
    );
  else console.print(formatFailures(failures, console.language));
  return hasFailures(failures) ? exit.failed : exit.success;
};

const defaultTail = 200;

function parseTail(text = `${defaultTail}`): number {
  if (/^[1-9]\d{0,5}$/.test(text) && Number(text) <= logLimits.lines) return Number(text);
  const expected = { en: `a whole number from 1 to ${logLimits.lines}`, zh: `1 到 ${logLimits.lines} 的整数` };
  throw invalidValueError(`--tail ${text}`, expected);
}

const isName = (text: string): boolean => objectName.safeParse(text).success;

/** Parses the target of `logs`: a node (to list its logs), a service on a node, or a pod. @throws {UsageError} */
export function parseLogArguments({ operand, node: nodes, container, previous }: Arguments) {
  const [node] = nodes;
  if (nodes.length > 1) throw new UsageError({ en: '--node may be given only once', zh: '--node 只能指定一次' });
  const service = serviceLogs.find((one) => one === operand);
  if (operand === undefined || service !== undefined) {
    if (node === undefined) throw missingArgumentError('--node NODE', '--node 节点');
    if (container !== undefined || previous)
      throw new UsageError({
        en: '--container and --previous need NAMESPACE/POD',
        zh: '--container 和 --previous 需要指定 命名空间/POD',
      });
    return { node, service };
  }
  const [namespace = '', pod = '', ...more] = operand.split('/');
  if (!isName(namespace) || !isName(pod) || more.length > 0)
    throw invalidValueError(operand, {
      en: `NAMESPACE/POD, or one of ${serviceLogs.join(', ')}`,
      zh: `命名空间/POD，或 ${serviceLogs.join('、')} 之一`,
    });
  if (container !== undefined && !isName(container))
    throw invalidValueError(`--container ${container}`, { en: 'the name of a container', zh: '容器名称' });
  return { node, namespace, pod, container };
}

/** `barque logs [LOG]`: prints a service's or a pod's log from its node; without LOG, lists the logs of a node. */
export const logs: Command = async ({ arguments: args, console, signal }) => {
  const [target, tail] = [parseLogArguments(args), parseTail(args.tail)];
  const access = await openDiagnostics(await openAnySession(args, console, signal));
  const print = async (node: string, source: LogSource) => {
    const onLines = (lines: readonly string[]) =>
      console.print(lines.map((line) => (args.json ? jsonLine({ type: 'log', node, line }) : `${line}\n`)).join(''));
    // unlike a run, a log that is followed ends with its reader
    const lost = console.output?.lost ?? signal;
    await readLog(access, { node, source, tail, follow: args.follow }, onLines, AbortSignal.any([signal, lost])).catch(
      (error: unknown) => {
        if (signal.aborted || !lost.aborted) throw error;
      },
    );
    return exit.success;
  };
  if (target.pod !== undefined) {
    const { node, name } = await locatePodLog(access, target, signal);
    return print(node, { ...name, previous: args.previous });
  }
  const { node, service } = target;
  if (service !== undefined) return print(node, { service });
  const containers = await listLoggedContainers(access, node, signal);
  const { isMaster = false, hasMember = false } = access.hosts.find(({ name }) => name === node) ?? {};
  const services = listServices({ master: isMaster, etcd: hasMember });
  const heading = { en: ['LOG', 'CONTAINER'], zh: ['日志', '容器'] }[console.language];
  const rows = [
    ...services.map((one) => [one]),
    ...containers.map(({ namespace, pod, container }) => [`${namespace}/${pod}`, container]),
  ];
  console.print(args.json ? jsonLine({ type: 'logs', node, services, containers }) : formatTable([heading, ...rows]));
  return exit.success;
};
