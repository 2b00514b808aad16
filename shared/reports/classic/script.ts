import { comment } from '../../model/text/shell-quoting.ts';
import { type ProcedureStep, sshCommand, type CommandBlock } from './step.ts';
import { type ClassicSite, notice } from './site.ts';

/**
 * The manual installation guide as a POSIX script for the operator's machine. `point_N` runs step N, and
 * `on` runs its stdin on a host as root.
 */
export const procedureScript = ({ nodes }: ClassicSite, steps: readonly ProcedureStep[]): string => `#!/bin/sh
${comment(notice.en)}
${comment(notice.zh)}
set -eu
cd -- "$(dirname -- "$0")"

# on HOST: runs the script from stdin on HOST, as root. The whole script is read first, so that no command consumes the rest of it.
on() {
  echo "== $1" >&2
  case $1 in
${nodes.map((node) => `  ${node.name}) set -- ${sshCommand(node, 'sh -eu')} ;;`).join('\n')}
  esac
  { echo '{' && cat && echo '} </dev/null'; } | "$@"
}

${steps.map(renderStepFunction).join('\n')}
if [ $# -eq 0 ]; then
  echo "$0 NUMBER...: ./procedure.en.md, ./procedure.zh-CN.md" >&2
  exit 64
fi
for point in "$@"; do "point_$point"; done
`;

const renderStepFunction = (
  { title, work, check }: ProcedureStep,
  index: number,
): string => `${comment(`${index + 1}. ${title.en}`)}
point_${index + 1}() {
${[...work, check].map(renderBlock).join('\n')}
}
`;

const renderBlock = ({ on, lines }: CommandBlock): string =>
  on === undefined
    ? lines.join('\n')
    : `for host in ${on.map(({ name }) => name).join(' ')}; do\n  on "$host" <<'END'\n${lines.join('\n')}\nEND\ndone`;
