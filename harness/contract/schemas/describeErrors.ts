/** Turns schema validation errors into messages for the author of a file, such as `nodes must be a whole number`. */
import type { ErrorObject } from 'ajv';
import { closest } from '../../base/closest.ts';

/** The keyword-specific `params` of a validation error. */
interface Details {
  readonly allowedValues?: unknown;
  readonly allowedValue?: unknown;
  readonly additionalProperty?: string;
  readonly missingProperty?: string;
  readonly type?: string | readonly string[];
  readonly limit?: number;
  readonly pattern?: string;
}

/**
 * Drops `anyOf` and `if` errors, which add nothing to the errors of their branches. Merges an object's missing fields into one
 * message.
 */
export function describeErrors(errors: readonly ErrorObject[]): string[] {
  const missing = new Map<string, string[]>();
  const others: string[] = [];
  for (const error of errors) {
    const { instancePath, keyword, params } = error;
    const where = instancePath === '' ? '' : `${instancePath.slice(1).replaceAll('/', '.')} `;
    if (keyword === 'required')
      missing.set(where, [...(missing.get(where) ?? []), `'${(params as Details).missingProperty}'`]);
    else if (keyword !== 'anyOf' && keyword !== 'if') others.push(where + describeError(error));
  }
  return [
    ...[...missing].map(([where, names]) => `${where || 'the object '}is missing ${names.join(', ')}`),
    ...others,
  ];
}

function describeError({ params, message, keyword, parentSchema }: ErrorObject): string {
  const details = params as Details;
  const limit = details.limit ?? 0;
  switch (keyword) {
    case 'enum':
      return `must be one of ${JSON.stringify(details.allowedValues)}`;
    case 'const':
      return `must be ${JSON.stringify(details.allowedValue)}`;
    case 'additionalProperties':
      return unknownProperty(details.additionalProperty ?? '', parentSchema);
    case 'type':
      return `must be ${[details.type ?? []].flat().map(typeInWords).join(' or ')}`;
    case 'minimum':
      return `must be at least ${limit}`;
    case 'maximum':
      return `must be at most ${limit}`;
    case 'exclusiveMinimum':
      return `must be more than ${limit}`;
    case 'minItems':
    case 'minLength':
    case 'minProperties':
      return limit === 1 ? 'must not be empty' : `must have at least ${limit} ${partsOf(keyword)}`;
    case 'maxItems':
    case 'maxLength':
      return `must have at most ${limit} ${partsOf(keyword)}`;
    case 'pattern':
      return `must match the pattern ${details.pattern}`;
    case 'uniqueItems':
      return 'must not contain duplicates';
    default:
      return message ?? keyword;
  }
}

function unknownProperty(name: string, schema: ErrorObject['parentSchema']): string {
  const { properties = {} } = (schema ?? {}) as { readonly properties?: object };
  const nearest = closest(name, Object.keys(properties));
  return `has an unknown field '${name}'${nearest === null ? '' : `; did you mean '${nearest}'?`}`;
}

const types: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  integer: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
};

const typeInWords = (type: string): string => types[type] ?? type;

function partsOf(keyword: string): string {
  if (keyword.endsWith('Items')) return 'items';
  return keyword.endsWith('Length') ? 'characters' : 'fields';
}
