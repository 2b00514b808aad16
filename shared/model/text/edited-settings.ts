// Reads settings from a node's manifests and environment files line by line, so that a damaged file or the output of grep will do.
// An operator may have edited them: a value may be in quotes, an earlier one is often kept in a comment, and a tool may have
// written the file again in JSON or in YAML's flow style.

/** Blanks the comments. All other text keeps its position. */
const withoutComments = (text: string): string => text.replace(/(?<!\S)#.*/g, (comment) => ' '.repeat(comment.length));

/** A pattern for all that comes before the value of one of these keys. It needs the flag `m`. */
export const beforeValueOf = (...keys: readonly string[]): string =>
  String.raw`(?:^|[{,])[ \t-]*["']?(?:${keys.join('|')})["']?[ \t]*:[ \t]*["']?`;

const imageSetting = new RegExp(String.raw`${beforeValueOf('image')}(\w[\w./:@-]{0,400})`, 'gm');

/** grep's pattern for the lines that `parseImages` needs. */
export const imageLines = `image["' ]*:`;

/** Prints those lines of these manifests. */
export const imagesQuery = (manifests: readonly string[]): string[] => ['grep', '-h', imageLines, ...manifests];

/** The images that manifests name, in order. */
export const parseImages = (manifests: string): string[] =>
  [...withoutComments(manifests).matchAll(imageSetting)].map(([, image = '']) => image);

/** The tags of the images with one of these names, from any registry. */
export const parseImageTags = (manifests: string, names: readonly string[]): string[] =>
  parseImages(manifests).flatMap((image) => {
    const [, name = '', tag = ''] = /(?:^|\/)([\w.-]+):([\w.-]+)(?:@|$)/.exec(image) ?? [];
    return names.includes(name) ? [tag] : [];
  });

/** The matches of a global pattern outside of comments. Of a repeated setting, the last is in effect. */
export const findSettings = (text: string, pattern: RegExp): string[] => withoutComments(text).match(pattern) ?? [];

/** Replaces the matches of a global pattern outside of comments. */
export const replaceSettings = (text: string, pattern: RegExp, change: (value: string) => string): string =>
  [...withoutComments(text).matchAll(pattern)].reduceRight(
    (changed, { 0: value, index }) => changed.slice(0, index) + change(value) + changed.slice(index + value.length),
    text,
  );

/** Succeeds if a file has a word that ends in `ending` (an image's tag, or a flag's value) outside of its comments. */
export const hasSettingQuery = (path: string, ending: string): string[] => [
  ...['grep', '-q', '-E'],
  `^[^#]*${ending.replace(/[.+]/g, '[$&]')}([^0-9A-Za-z._-]|$)`,
  path,
];
