/** The text of a Markdown file, which the bundler puts into the script. */
declare module '*.md?raw' {
  const text: string;
  export default text;
}

/** The URL of an image, which the bundler emits beside the script. */
declare module '*.png' {
  const address: string;
  export default address;
}
