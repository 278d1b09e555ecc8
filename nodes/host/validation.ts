/** Returns all problems with a request or message, not only the first. */
import { assert } from '../../harness/base/assert.ts';
import type { JsonSchema, NodeModel, Route } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import { compileSchemas, type CompiledSchema, type NamedSchema } from './compile.ts';
import { problemsOf } from './problems.ts';

export type Validate = (value: unknown) => readonly string[];

/** The parts of a model that define its requests and messages. */
export type ModelSchemas<P extends Protocol = Protocol> = Pick<
  NodeModel<P>,
  'name' | 'routes' | 'messageSchemas'
>;

const noProblems: readonly string[] = [];

/** A validator for each of the model's routes that has a schema. */
export function validatorsOf<P extends Protocol>(model: ModelSchemas<P>): ReadonlyMap<Route<P>, Validate> {
  const compiled = compileSchemas(schemasOf(model));
  const validators = new Map<Route<P>, Validate>();
  for (const route of model.routes) {
    if (route.schema === undefined) continue;
    const schema = schemaNamed(compiled, schemaName(model.name, route));
    const subject = route.method === 'GET' ? 'the query' : 'the body';
    validators.set(route, validatorOf(schema, subject));
  }
  return validators;
}

/** A validator for each type of batched message. */
export function messageValidatorsOf<P extends Protocol>(
  model: ModelSchemas<P>,
): ReadonlyMap<string, Validate> {
  const compiled = compileSchemas(schemasOf(model));
  const validators = new Map<string, Validate>();
  for (const [type, schema] of messageSchemaEntries(model)) {
    if (schema === null) continue;
    const name = messageName(model.name, type);
    validators.set(type, validatorOf(schemaNamed(compiled, name), 'the message'));
  }
  return validators;
}

/** The schemas of a model's routes and messages, with names that are unique across models. */
export function schemasOf<P extends Protocol>(model: ModelSchemas<P>): readonly NamedSchema[] {
  const { name, routes } = model;
  return [
    ...routes.flatMap((route) =>
      route.schema === undefined ? [] : [{ name: schemaName(name, route), schema: route.schema }],
    ),
    ...messageSchemaEntries(model).flatMap(([type, schema]) =>
      schema === null ? [] : [{ name: messageName(name, type), schema }],
    ),
  ];
}

function messageSchemaEntries<P extends Protocol>({
  messageSchemas,
}: ModelSchemas<P>): readonly (readonly [type: string, schema: JsonSchema | null])[] {
  return Object.entries(messageSchemas as Readonly<Record<string, JsonSchema | null>>);
}

/** A bundle contains the schemas of only some models. Input must never be accepted without its schema. */
function schemaNamed(compiled: ReadonlyMap<string, CompiledSchema>, name: string): CompiledSchema {
  const schema = compiled.get(name);
  assert(schema !== undefined, `the schema of ${name} is missing from this bundle`);
  return schema;
}

function schemaName<P extends Protocol>(model: string, { method, path }: Route<P>): string {
  return `${model} ${method} ${path}`;
}

function messageName(model: string, type: string): string {
  return `${model} message ${type}`;
}

function validatorOf(schema: CompiledSchema, subject: string): Validate {
  return (value) => {
    if (schema(value)) return noProblems;
    return problemsOf(schema.errors ?? [], subject);
  };
}
