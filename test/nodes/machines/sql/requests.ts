/** Builds requests to the SQL machine from statements. */
import type { SqlParams, SqlRequest, SqlStatement } from '../../../../nodes/machines/sql/sqlMachine.ts';

export const statement = (sql: string, params?: SqlParams, changes?: number): SqlStatement => ({
  sql,
  ...(params && { params }),
  ...(changes !== undefined && { changes }),
});

export function request(...statements: (SqlStatement | string)[]): SqlRequest {
  const all = statements.map((each) => (typeof each === 'string' ? statement(each) : each));
  return { type: 'sql', statements: all, isSingle: all.length === 1 };
}
