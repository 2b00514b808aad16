/** Whether a value is encrypted by ansible-vault. */
export const isAnsibleEncrypted = (value: string): boolean => value.includes('$ANSIBLE_VAULT;');

/** Whether a value still has to be filled in: by Jinja, Go templates, Terraform, a shell, or a person (`<address>`). */
export const isTemplated = (value: string): boolean => /\{\{|\{%|%\{|\$\{|\$\(|^\$\w+$|^<[^<>]+>$/.test(value.trim());

/** Whether a secret is a placeholder. A secret may contain any character, so only a complete placeholder counts. */
export const isTemplatedSecret = (value: string): boolean =>
  /\{\{.*\}\}/s.test(value) || /^(\$\{[\w.]+\}|\$\([^()]*\)|<[^<>]+>)$/.test(value.trim());
