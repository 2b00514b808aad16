import { z } from 'zod';
import { problem } from '../shared/problems/problem-schema.ts';
import { runEvent } from '../shared/operations/run/event-schema.ts';
import { jsonLines } from '../electron/cli/json-lines.ts';
import type { CommandDefinition } from '../electron/cli/command-line/definition.ts';

type Shape = z.core.JSONSchema.JSONSchema;

/** `Problem` is nearly everywhere, so it is shown once and named elsewhere. */
const named = z.registry<{ id: string }>().add(problem, { id: 'Problem' });

const toShape = (schema: z.ZodType, names: typeof named): Shape =>
  z.toJSONSchema(schema, {
    io: 'input',
    metadata: names,
    unrepresentable: 'any',
    override: ({ zodSchema, jsonSchema }) => {
      const { description } = z.globalRegistry.get(zodSchema) ?? {};
      if (description !== undefined) jsonSchema.description = description;
      // a problem's code is the only thing that is checked by a function
      if (zodSchema._zod.def.type === 'custom') jsonSchema.type = 'string';
    },
  });

/** The maximum line width for an inline object or union, in characters. */
const maxLineWidth = 100;

/** Renders a shape in TypeScript-like notation: `{ a: string, b?: integer }`. */
function renderShape(shape: Shape | boolean, indent: string): string {
  if (typeof shape === 'boolean') return 'any';
  const { $ref, anyOf, oneOf, items, properties, additionalProperties } = shape;
  if ($ref !== undefined) return $ref.replace('#/$defs/', '');
  if (shape.const !== undefined) return JSON.stringify(shape.const);
  if (shape.enum) return shape.enum.map((one) => JSON.stringify(one)).join(' | ');
  const choices = anyOf ?? oneOf;
  if (choices) return renderUnion(choices, indent);
  if (typeof items === 'object' && !Array.isArray(items)) {
    const isUnion = (items.anyOf ?? items.oneOf ?? items.enum ?? []).length > 1;
    return isUnion ? `(${renderShape(items, indent)})[]` : `${renderShape(items, indent)}[]`;
  }
  if (properties) return renderObject(shape, indent);
  if (typeof additionalProperties === 'object') return `{ [key]: ${renderShape(additionalProperties, indent)} }`;
  return String(shape.type ?? 'any');
}

/** Alternatives on one line, or each on its own where they are long. */
function renderUnion(choices: readonly (Shape | boolean)[], indent: string): string {
  const line = choices.map((one) => renderShape(one, indent)).join(' | ');
  if (line.length < maxLineWidth && !line.includes('\n')) return line;
  const inner = `${indent}  `;
  return choices.map((one) => `\n${inner}| ${renderShape(one, `${inner}  `)}`).join('');
}

function renderObject({ properties = {}, required = [] }: Shape, indent: string): string {
  const inner = `${indent}  `;
  const { type, ...rest } = properties;
  const fields = Object.entries({ ...(type && { type }), ...rest }).map(([name, field]) => ({
    text: `${/^\w+$/.test(name) ? name : JSON.stringify(name)}${required.includes(name) ? '' : '?'}: ${renderShape(field, inner)}`.replace(
      ': \n',
      ':\n',
    ),
    about: typeof field === 'object' ? field.description : undefined,
  }));
  const line = `{ ${fields.map(({ text }) => text).join(', ')} }`;
  if (fields.every(({ about }) => about === undefined) && line.length < maxLineWidth && !line.includes('\n')) return line;
  const lines = fields.map(({ text, about }) => `${inner}${text}${about === undefined ? '' : `  // ${about}`}\n`);
  return `{\n${lines.join('')}${indent}}`;
}

/** A schema as a block of Markdown, an alternative on each line. Schemas in `names` are given by their names. */
export const renderSchemaBlock = (schema: z.ZodType, names = named): string => {
  const shape = toShape(schema, names);
  return ['```ts', ...(shape.oneOf ?? shape.anyOf ?? [shape]).map((one) => renderShape(one, '')), '```'].join('\n');
};

/** docs/json.md: what each command prints with `--json`, made from the schemas of those lines. */
export function jsonReference(definitions: readonly CommandDefinition[]): string {
  const rows = definitions.flatMap(({ commandName, json }) =>
    json ? [`| \`${commandName}\` | ${json.map((type) => `[${type}](#${type})`).join(', ')} |`] : [],
  );
  const lines = Object.entries(jsonLines).map(([type, schema]) => `### ${type}\n\n${renderSchemaBlock(schema)}`);
  return `# What \`--json\` prints

This file is made from the schemas in electron/cli/json-lines.ts: \`npx vitest run electron/cli/command-line -u\` writes it anew.

With \`--json\` a command prints JSON on stdout, one object per line; \`type\` says which kind of line it is. Questions, and problems in
words, go to stderr. Every command may print [problems](#problems) and [warnings](#warnings). The exit code is the same as without \`--json\`.

| command | prints |
|---|---|
${rows.join('\n')}

In the shapes below, \`?\` marks a field that may be absent. A \`Problem\` has a stable \`code\` and the values that its text is made of:

${renderSchemaBlock(problem, z.registry<{ id: string }>())}

## run

The events of a run, as they happen, with [notes](#note) between them:

${renderSchemaBlock(runEvent)}

## Other lines

${lines.join('\n\n')}
`;
}
