/**
 * Compiles schemas to validators with ajv at run time. Bundles replace this module with one that loads precompiled
 * validators (harness/build/processBundle.ts), because loading and running ajv would take longer than the rest of a
 * node's start-up.
 */
import { Ajv } from 'ajv';
import type { JsonSchema } from '../kernel/model.ts';

export interface NamedSchema {
  readonly name: string;
  readonly schema: JsonSchema;
}

/** One ajv error. */
export interface SchemaError {
  readonly instancePath: string;
  readonly schemaPath: string;
  readonly keyword: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly message?: string;
  /** Set for errors from a `propertyNames` rule. */
  readonly propertyName?: string;
}

/** A compiled schema; `errors` belongs to the last call. */
export interface CompiledSchema {
  (value: unknown): boolean;
  errors?: readonly SchemaError[] | null;
}

/** The ajv settings, here and for bundles: report all errors, and try only the tagged alternative of a union. */
export const schemaSettings = { allErrors: true, strict: false, discriminator: true } as const;

/** Shared, so that each schema is compiled once however many nodes a process runs. */
const ajv = new Ajv(schemaSettings);

/** The validator for each schema, by name. */
export function compileSchemas(schemas: readonly NamedSchema[]): ReadonlyMap<string, CompiledSchema> {
  return new Map(schemas.map(({ name, schema }) => [name, ajv.compile(schema)]));
}
