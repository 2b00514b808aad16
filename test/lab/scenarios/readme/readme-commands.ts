/** The commands of the README's deployment guide: for the machine with internet, for the site, and the final check. */
export interface ReadmeCommands {
  readonly online: readonly string[];
  readonly onSite: readonly string[];
  readonly verify: readonly string[];
}

/** The lines of the three code blocks of the section "A real site", with their comments. @throws if there are not three */
export function readmeCommands(readme: string): ReadmeCommands {
  const section = readme.split(/^## /m).find((part) => part.startsWith('A real site\n')) ?? '';
  const blocks = [...section.matchAll(/^```\w*\n(.*?)\n```$/gms)].map(([, lines = '']) => lines.split('\n'));
  const [online, onSite, verify, ...more] = blocks;
  if (!online || !onSite || !verify || more.length > 0) throw new Error(`"A real site" has ${blocks.length} code blocks, not 3`);
  return { online, onSite, verify };
}
