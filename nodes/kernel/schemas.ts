/**
 * Building blocks for message and request schemas. Every message is validated, so the schemas must be cheap to
 * evaluate: unions are discriminated by a tag, and only one alternative is tried.
 */
import type { JsonSchema } from './model.ts';

/** A schema for each field. */
type FieldSchemas = Readonly<Record<string, JsonSchema>>;

export const anyJson: JsonSchema = {};
export const text: JsonSchema = { type: 'string' };
export const flag: JsonSchema = { type: 'boolean' };
export const count: JsonSchema = { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER };
/** A key in a client request. */
export const key: JsonSchema = { type: 'string', minLength: 1 };
/** The name of a node. */
export const node: JsonSchema = { type: 'string', pattern: '^n[1-9][0-9]*$' };

/** An integer in [0, limit). */
export function below(limit: number): JsonSchema {
  return { type: 'integer', minimum: 0, exclusiveMaximum: limit };
}

export function listOf(items: JsonSchema): JsonSchema {
  return { type: 'array', items };
}

/** An array with exactly these items. */
export function tuple(...items: readonly JsonSchema[]): JsonSchema {
  return { type: 'array', items, minItems: items.length, maxItems: items.length, additionalItems: false };
}

/** An object with these fields and no others. */
export function objectOf(required: FieldSchemas, optional: FieldSchemas = {}): JsonSchema {
  return {
    type: 'object',
    properties: { ...required, ...optional },
    required: Object.keys(required),
    additionalProperties: false,
  };
}

/** An object with a `type` tag, these fields and no others. */
export function typed(type: string, required: FieldSchemas = {}, optional: FieldSchemas = {}): JsonSchema {
  return objectOf({ type: { const: type }, ...required }, optional);
}

/** A union of objects, discriminated by `type`. */
export function oneOfTypes(...alternatives: readonly JsonSchema[]): JsonSchema {
  return { type: 'object', discriminator: { propertyName: 'type' }, oneOf: alternatives };
}

/** A value must match `then` if it matches `condition`, else `otherwise`. Unlike `anyOf`, tries one alternative. */
export function choice(condition: JsonSchema, then: JsonSchema, otherwise: JsonSchema): JsonSchema {
  return { if: condition, then, else: otherwise };
}

export function orNull(schema: JsonSchema): JsonSchema {
  return choice({ type: 'null' }, anyJson, schema);
}
