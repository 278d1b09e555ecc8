/** Databases that apply the same requests stay identical, even across snapshots and rollbacks. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { MachineResult } from '../../../../nodes/machines/machine.ts';
import { SqlMachine, type SqlStatement } from '../../../../nodes/machines/sql/sqlMachine.ts';
import { statement, request } from './requests.ts';

const column = fc.constantFrom('a', 'b', 'c');

const table = fc.constantFrom('t', 'u');

const value = fc.oneof(fc.integer({ min: -3, max: 9 }), fc.constantFrom('x', 'y', null, 0.1, 2.5));

/** Statements without ORDER BY, on tables that are created, changed and dropped. */
const anyStatement: fc.Arbitrary<SqlStatement> = fc.oneof(
  fc.tuple(table, fc.constantFrom('', ' WITHOUT ROWID')).map(([name, kind]) => {
    const key = kind === '' ? 'a INTEGER PRIMARY KEY' : 'a PRIMARY KEY';
    return statement(`CREATE TABLE IF NOT EXISTS ${name} (${key}, b, c DEFAULT (abs(-4)))${kind}`);
  }),
  fc
    .tuple(table, column)
    .map(([name, by]) => statement(`CREATE INDEX IF NOT EXISTS ${name}${by} ON ${name} (${by} DESC)`)),
  fc.tuple(table, column).map(([name, by]) => statement(`DROP INDEX IF EXISTS ${name}${by}`)),
  table.map((name) => statement(`DROP TABLE IF EXISTS ${name}`)),
  fc
    .tuple(table, value, value)
    .map(([name, b, c]) => statement(`INSERT INTO ${name} (b, c) VALUES (?, ?) RETURNING a`, [b, c])),
  fc
    .tuple(table, value, value)
    .map(([name, a, b]) => statement(`INSERT OR REPLACE INTO ${name} (a, b) VALUES (?, ?)`, [a, b])),
  fc
    .constantFrom('t', 'u')
    .map((name) =>
      statement(`INSERT INTO ${name} (b, c) SELECT b || 'z', c FROM ${name === 't' ? 'u' : 't'} LIMIT 3`),
    ),
  fc
    .tuple(table, column, value)
    .map(([name, by, wanted]) => statement(`DELETE FROM ${name} WHERE ${by} = ?`, [wanted])),
  fc
    .tuple(table, column, value)
    .map(([name, by, wanted]) => statement(`UPDATE ${name} SET c = b WHERE ${by} > ? RETURNING *`, [wanted])),
  fc
    .tuple(table, column)
    .map(([name, by]) => statement(`SELECT *, (SELECT max(a) FROM t) FROM ${name} WHERE ${by} IS NOT NULL`)),
  fc.constantFrom(statement('SELECT * FROM t, u WHERE t.b = u.b'), statement('SELECT sum(a * 0.1) FROM t')),
);

describe('replicas of a database', function () {
  this.timeout(0);

  it('return the same results, even across snapshots and rollbacks', async () => {
    const requests = fc.array(
      fc.tuple(fc.array(anyStatement, { minLength: 1, maxLength: 3 }), fc.integer({ min: 0, max: 2 })),
      { minLength: 1, maxLength: 25 },
    );
    let answered = 0;
    await fc.assert(
      fc.property(requests, (all) => {
        const steady = new SqlMachine();
        let moved = new SqlMachine();
        const tables = request('CREATE TABLE t (a INTEGER PRIMARY KEY, b, c)', 'CREATE TABLE u (a, b, c)');
        assert.deepEqual(moved.apply(tables), steady.apply(tables));
        for (const [statements, fate] of all) {
          const asked = request(...statements);
          // Round-trip through JSON, as sessions and snapshots do.
          const expected = JSON.parse(JSON.stringify(steady.apply(asked))) as MachineResult;
          assert.deepEqual(moved.apply(asked), expected);
          if (expected.type === 'sql') answered++;
          if (fate === 1) moved = new SqlMachine(moved.snapshot());
          if (fate === 2) moved.preview(request('CREATE TABLE other (a)', 'INSERT INTO t (b) VALUES (7)'));
        }
        for (const name of ['t', 'u']) {
          const everything = request(`SELECT * FROM ${name}`);
          assert.deepEqual(moved.query(everything), steady.query(everything));
        }
      }),
      { seed: 11, numRuns: Number(process.env['ORDEAL_FUZZ_RUNS'] ?? 40) },
    );
    assert(answered > 150, `only ${answered} requests did something`);
  });
});
