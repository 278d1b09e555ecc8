/** The HTTP route of the SQL machine, and the schema of its body. */
import type { JsonSchema } from '../../kernel/model.ts';
import { operationRequest, type MachineRequest, type MachineRoute } from '../requests.ts';
import { isReadOnly, type SqlRequest, type SqlStatement } from './sqlMachine.ts';
import { sqlLengthMax } from './text.ts';

const scalar: JsonSchema = {
  anyOf: [{ type: 'null' }, { type: 'boolean' }, { type: 'number' }, { type: 'string' }],
};

const statementProperties: { readonly [name: string]: JsonSchema } = {
  sql: { type: 'string', minLength: 1, maxLength: sqlLengthMax },
  params: {
    anyOf: [
      { type: 'array', items: scalar, maxItems: 100 },
      { type: 'object', additionalProperties: scalar, maxProperties: 100 },
    ],
  },
  changes: { type: 'integer', minimum: 0 },
};

const statement: JsonSchema = {
  type: 'object',
  properties: statementProperties,
  required: ['sql'],
  additionalProperties: false,
};

const schema: JsonSchema = {
  type: 'object',
  properties: {
    ...statementProperties,
    statements: { type: 'array', items: statement, minItems: 1, maxItems: 50 },
  },
  additionalProperties: false,
  oneOf: [
    { type: 'object', properties: { sql: {} }, required: ['sql'] },
    { type: 'object', properties: { statements: {} }, required: ['statements'] },
  ],
};

/** The type of a body that has passed the schema. */
type Body = SqlStatement & { readonly statements?: readonly SqlStatement[] };

export const sqlRoute: MachineRoute = {
  method: 'POST',
  path: '/sql',
  schema,
  meaning: 'runs one SQL statement, or several in "statements", as one transaction',
  example: {
    path: '/sql',
    body: { sql: 'SELECT name FROM sqlite_schema WHERE type = ?', params: ['table'] },
  },
  toRequest: ({ body, requestId }) => requestOf(body as unknown as Body, requestId),
};

function requestOf({ statements, ...single }: Body, requestId: string | undefined): MachineRequest {
  const isSingle = statements === undefined;
  if (!isSingle && Object.keys(single).length > 0)
    return { type: 'malformed', why: 'with "statements", put "params" and "changes" inside each statement' };
  const request: SqlRequest = { type: 'sql', statements: statements ?? [single], isSingle };
  if (isReadOnly(request.statements)) return { type: 'query', query: request };
  return operationRequest(request, requestId);
}
