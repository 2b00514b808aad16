/** What is in a support package, for whoever gets it. */
export const supportReadme = (hideAddresses: boolean): string =>
  `This file was made by Barque for somebody who helps with this cluster.

runs/          the latest runs: how each was ordered, and what happened, one event per line
cluster.yaml   the specification of the cluster; draft.json is what is entered in the window
status.json    the state of the cluster when this file was made
hosts/         the facts of each host and the logs of its services and of its system pods
kubernetes/    nodes, pods and events, as the API server lists them
not-reached.json  hosts that did not answer, and why

Secrets were replaced by ********: everything in the vault, and whatever looks like a password, a key or a token.
So were all values of charts and of merge. Comments were removed, and a file that could not be parsed was left out.
${
  hideAddresses
    ? 'Addresses were replaced by numbers: the same address always has the same number.\n'
    : 'Addresses and host names are in it.\n'
}Read it before you give it away.

本文件由 Barque 生成，供技术支持人员使用。密码、私钥、令牌以及 Chart values 和 merge 中的全部取值已替换为 ********${hideAddresses ? '，地址已替换为编号' : '；其中包含地址和主机名'}。发送前请先查看内容。
`;
