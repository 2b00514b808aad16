import { z } from 'zod';
import type { Words } from './language.ts';

/**
 * What happens when a setting is changed and the cluster may already have data:
 * - `reconfigure`: an apply changes it on the nodes, once the cluster is finished;
 * - `deploy`: the steps of a deployment apply it, so it can also change while the cluster is not finished;
 * - `api`: an apply changes it through the Kubernetes API alone, so nodes may be offline;
 * - `{ with }`: it is applied with the setting at that path;
 * - `operators-own`: nothing on the existing nodes depends on it;
 * - `not-yet`: it could be changed, but this version has no operation for it;
 * - `never`: only a new cluster can have another value.
 */
export type Later = 'reconfigure' | 'deploy' | 'api' | { readonly with: string } | 'operators-own' | 'not-yet' | 'never';

/** The field of a boolean, a choice, a number, a text or a list of texts in the wizard. */
export interface SettingForm {
  readonly label: Words;
  readonly hint?: Words;
  /** The labels of its choices; by default their values. */
  readonly choiceLabels?: Readonly<Record<string, Words>>;
  /** Shows a choice between two values as a checkbox, which is checked for this one. */
  readonly checked?: string;
  /** Its panel on the network screen; by default it is among the advanced settings. */
  readonly panel?: 'networks' | 'storage' | 'validity';
  /** Its path in stored drafts, if a release used another than the setting's path in camel case. */
  readonly draftField?: string;
}

/** What an entry of the spec's schema says besides its type and its default. */
export interface Setting {
  /** Its text in docs/spec.md, as Markdown. */
  readonly about: Words;
  /** The text for the key that chooses among its alternatives, if `about` is not that. */
  readonly aboutKind?: Words;
  /** By default that of the map that it is in; without any, a change is refused. */
  readonly later?: Later;
  /** The same for paths inside a map that takes any keys. */
  readonly laterInside?: Readonly<Record<string, Later>>;
  /** Absent if it has an editor of its own, or is entered as YAML. */
  readonly form?: SettingForm;
}

const settings = z.registry<Setting>();

/** Defines a setting of the spec. It must be the outermost call: `setting(port.default(22), …)`. */
export function setting<Schema extends z.ZodType>(schema: Schema, definition: Setting): Schema {
  // many settings share a schema such as `port`
  const own = schema.clone(schema.def);
  settings.add<z.ZodType>(own, definition);
  return own;
}

/** The definition of an entry of the schema; undefined for a map that only groups others. */
export const settingOf = (schema: z.core.$ZodType): Setting | undefined => settings.get(schema);

/** A schema without its default, and without being optional. */
export const unwrapped = (schema: z.core.$ZodType): z.core.$ZodType =>
  schema instanceof z.ZodOptional || schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault
    ? unwrapped(schema.unwrap())
    : schema;

export interface SettingEntry extends Setting {
  /** Such as `network.plugin.port`. */
  readonly path: string;
  readonly schema: z.core.$ZodType;
}

/** The settings in a schema, in its order, with those of all alternatives. Lists are not entered. */
export function settingsOf(schema: z.core.$ZodType, prefix = ''): SettingEntry[] {
  const bare = unwrapped(schema);
  if (bare instanceof z.ZodDiscriminatedUnion) return bare.options.flatMap((option) => settingsOf(option, prefix));
  if (!(bare instanceof z.ZodObject)) return [];
  return Object.entries<z.core.$ZodType>(bare.shape).flatMap(([key, inner]) => {
    const path = `${prefix}${key}`;
    const definition = settingOf(inner);
    return [...(definition ? [{ ...definition, path, schema: inner }] : []), ...settingsOf(inner, `${path}.`)];
  });
}
