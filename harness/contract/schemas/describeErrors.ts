/** Turns schema validation errors into messages for the author of a file, such as `nodes must be a whole number`. */
import type { ErrorObject } from 'ajv';
import { closest } from '../../base/closest.ts';
import { message, phrase, type Phrase } from '../messages/index.ts';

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
export function describeErrors(errors: readonly ErrorObject[]): Phrase[] {
  const missing = new Map<string, string[]>();
  const others: Phrase[] = [];
  for (const error of errors) {
    const { instancePath, keyword, params } = error;
    const where = instancePath === '' ? '' : `${instancePath.slice(1).replaceAll('/', '.')} `;
    if (keyword === 'required')
      missing.set(where, [...(missing.get(where) ?? []), `'${(params as Details).missingProperty}'`]);
    else if (keyword !== 'anyOf' && keyword !== 'if') others.push(phrase`${where}${describeError(error)}`);
  }
  return [
    ...[...missing].map(([where, names]) =>
      message('missing-fields', {
        where: where.slice(0, -1) || message('the-object'),
        names: names.join(', '),
      }),
    ),
    ...others,
  ];
}

function describeError({ params, message: fallback, keyword, parentSchema }: ErrorObject): Phrase {
  const details = params as Details;
  const limit = details.limit ?? 0;
  switch (keyword) {
    case 'enum':
      return message('must-be-one-of', { values: JSON.stringify(details.allowedValues) });
    case 'const':
      return message('must-be', { what: JSON.stringify(details.allowedValue) });
    case 'additionalProperties':
      return unknownProperty(details.additionalProperty ?? '', parentSchema);
    case 'type':
      return message('must-be', {
        what: message('or', { parts: [details.type ?? []].flat().map(typeInWords) }),
      });
    case 'minimum':
      return message('minimum', { limit });
    case 'maximum':
      return message('maximum', { limit });
    case 'exclusiveMinimum':
      return message('exclusive-minimum', { limit });
    case 'minItems':
    case 'minLength':
    case 'minProperties':
      return limit === 1 ? message('not-empty') : message('too-few', { limit, parts: partsOf(keyword) });
    case 'maxItems':
    case 'maxLength':
      return message('too-many', { limit, parts: partsOf(keyword) });
    case 'pattern':
      return message('pattern', { pattern: details.pattern! });
    case 'uniqueItems':
      return message('no-duplicates');
    default:
      return fallback ?? keyword;
  }
}

function unknownProperty(name: string, schema: ErrorObject['parentSchema']): Phrase {
  const { properties = {} } = (schema ?? {}) as { readonly properties?: object };
  const nearest = closest(name, Object.keys(properties));
  return message('unknown-field', {
    name,
    hint: nearest === null ? '' : message('nearest-field', { nearest }),
  });
}

const types: Readonly<Record<string, Phrase>> = {
  string: message('a-string'),
  number: message('a-number'),
  integer: message('an-integer'),
  boolean: message('a-boolean'),
  array: message('a-list'),
  object: message('an-object'),
};

const typeInWords = (type: string): Phrase => types[type] ?? type;

function partsOf(keyword: string): Phrase {
  if (keyword.endsWith('Items')) return message('items');
  return keyword.endsWith('Length') ? message('characters') : message('fields');
}
