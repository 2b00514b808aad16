/** Which secret it was, by its name in the vault. In quotes behind “password”, the name would read like the password itself. */
export const savedAs = (secret: string, language: 'en' | 'zh'): string =>
  secret === '' ? '' : language === 'en' ? ` (saved as \`${secret}\`)` : `（已保存为 \`${secret}\`）`;
