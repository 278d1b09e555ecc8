/** Checks the bound on a statement's work against an oracle: a SQL function that counts the rows a query visits. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { openDatabase, type Connection } from '../../../../nodes/machines/sql/databases.ts';
import { rowsOf } from '../../../../nodes/machines/sql/instructions.ts';
import { programOf, rowsVisitedMax, valueBytesMax, workOf } from '../../../../nodes/machines/sql/work.ts';

const sizes = { a: 7, b: 5, c: 3, d: 0 } as const;

function connect(): Connection {
  const connection = openDatabase();
  for (const [table, size] of Object.entries(sizes)) {
    connection.exec(`CREATE TABLE ${table} (x, y)`);
    for (let at = 0; at < size; at++) connection.exec(`INSERT INTO ${table} VALUES (${at % 2}, ${at})`);
  }
  connection.exec('CREATE INDEX ax ON a (x); CREATE VIEW v AS SELECT DISTINCT x, y FROM a');
  return connection;
}

function bound(connection: Connection, sql: string): number {
  const program = programOf(connection, sql);
  assert.equal(program.rejection, null, sql);
  return workOf(connection, program, 0).rows;
}

/** Counts the visited rows by replacing `abs`, which the query calls for each of them. */
function seen(connection: Connection, sql: string): number {
  let count = 0;
  connection.function('tick', (_value) => ++count);
  rowsOf(connection, sql.replaceAll('abs(', 'tick('));
  return count;
}

const source = fc.oneof(
  fc.constantFrom('a', 'b', 'c', 'd', 'v'),
  fc.integer({ min: 1, max: 6 }).map((rows) => {
    const list = Array.from({ length: rows }, (_, at) => `(${at % 3}, ${at})`);
    return `(SELECT column1 AS x, column2 AS y FROM (VALUES ${list.join(', ')}))`;
  }),
  fc.constantFrom(
    '(SELECT x, count(*) AS y FROM a GROUP BY x)',
    '(SELECT x, y FROM b UNION SELECT x, y FROM c)',
    '(SELECT x, y FROM b UNION ALL SELECT y, x FROM a)',
    '(SELECT y AS x, x AS y FROM a ORDER BY x LIMIT 4)',
    '(SELECT DISTINCT x, 1 AS y FROM b)',
  ),
);

/** Joins whose condition visits every combination of rows, and correlated subqueries. */
const query = fc
  .record({
    sources: fc.array(source, { minLength: 1, maxLength: 4 }),
    isEqual: fc.boolean(),
    more: fc.constantFrom(
      '',
      ' ORDER BY 1 DESC',
      ' GROUP BY s0.y',
      ' AND s0.x IN (SELECT x FROM b WHERE abs(y) >= 0)',
      ' AND EXISTS (SELECT 1 FROM c WHERE abs(y + s0.x) > 99)',
    ),
  })
  .map(({ sources, isEqual, more }) => {
    const from = sources.map((text, at) => `${text} AS s${at}`).join(', ');
    const sum = sources.map((_, at) => `s${at}.y`).join(' + ');
    const condition = isEqual && sources.length > 1 ? 's0.x = s1.x AND ' : '';
    return `SELECT s0.x FROM ${from} WHERE ${condition}abs(${sum}) >= 0${more}`;
  });

/** Expressions that make values longer, including a subquery result that is used twice. */
const { expression } = fc.letrec<{ expression: string; longer: string }>((tie) => ({
  expression: fc.oneof({ maxDepth: 4 }, fc.constantFrom('x', "'ab'''", 'y'), tie('longer')),
  longer: fc.oneof(
    fc.tuple(tie('expression'), tie('expression')).map(([a, b]) => `(${a} || ${b})`),
    fc
      .tuple(tie('expression'), tie('expression'), tie('expression'))
      .map((all) => `concat(${all.join(', ')})`),
    tie('expression').map((a) => `hex(${a})`),
    tie('expression').map((a) => `quote(${a})`),
    tie('expression').map((a) => `upper(${a})`),
  ),
}));

describe('the work of a statement', () => {
  it('never exceeds the bound', async () => {
    const connection = connect();
    let least = Infinity;
    await fc.assert(
      fc.property(query, (sql) => {
        const [most, counted] = [bound(connection, sql), seen(connection, sql)];
        // The join and the subquery each count a row that the nested loops visit once.
        assert(counted <= 2 * most, `${sql}: ${counted} of ${most}`);
        if (counted > 0) least = Math.min(least, most / counted);
      }),
      { seed: 7, numRuns: Number(process.env['ORDEAL_FUZZ_RUNS'] ?? 200) },
    );
    assert(least <= 1, `the bound is never reached: ${least} times of what was counted`);
  });

  for (const [sql, rows] of [
    ['SELECT 1', 1],
    ['SELECT y FROM a', 7],
    ['SELECT y FROM a WHERE rowid = 3', 1],
    ['SELECT * FROM a, b', 35],
    ['SELECT * FROM a, b, c', 105],
    ['SELECT * FROM a ORDER BY y', 7],
    ['UPDATE a SET y = 1 WHERE rowid = 2', 1],
    ['UPDATE a SET y = y + 1', 7],
    // The rows come from a coroutine, which counts as one more literal row.
    ['INSERT INTO b SELECT y, x FROM a', 14],
    ['SELECT y, (SELECT max(y) FROM b WHERE b.x = a.x) FROM a', 35],
  ] as const) {
    it(`is at most ${rows} rows: ${sql}`, () => {
      assert.equal(bound(connect(), sql), rows);
    });
  }

  it('includes literal rows', () => {
    const list = `(VALUES ${Array.from({ length: 200 }, () => '(1)').join(', ')})`;
    assert(bound(connect(), `SELECT count(*) FROM ${list}, ${list}, ${list}`) > rowsVisitedMax);
  });

  it('includes both scans of a view that is used twice', () => {
    const connection = connect();
    assert(bound(connection, 'SELECT * FROM v AS p, v AS q') >= 49);
  });

  it('produces no value longer than the bound', async () => {
    const connection = connect();
    connection.exec("UPDATE a SET x = '''''', y = 'some text'");
    await fc.assert(
      fc.property(expression, expression, fc.constantFrom('max', 'group_concat'), (inner, outer, gather) => {
        const sql = `SELECT ${gather}(${outer}) FROM (SELECT DISTINCT ${inner} AS x, y FROM a)`;
        const { valueBytes, bufferedBytes } = workOf(connection, programOf(connection, sql), sql.length);
        const length = String(rowsOf(connection, sql)[0]![0]).length;
        assert(length <= (gather === 'max' ? valueBytes : bufferedBytes), `${sql}: ${length}`);
      }),
      { seed: 3, numRuns: Number(process.env['ORDEAL_FUZZ_RUNS'] ?? 100) },
    );
  });

  it('grows with expressions that lengthen values', () => {
    const connection = connect();
    const bytes = (sql: string): number =>
      workOf(connection, programOf(connection, sql), sql.length).valueBytes;
    assert(bytes(`SELECT ${'hex('.repeat(30)}'a'${')'.repeat(30)}`) > valueBytesMax);
    assert(bytes(`SELECT x${' || x'.repeat(60)} FROM a`) > valueBytesMax);
    assert(bytes("SELECT x || ', ' || y || '.' FROM a") < valueBytesMax / 10);
  });

  it('is rejected if the bytecode uses a forbidden function or a virtual table', () => {
    const connection = connect();
    for (const sql of ["SELECT 'a' LIKE 'b'", 'SELECT random() FROM a', "SELECT * FROM json_each('[]')"])
      assert.notEqual(programOf(connection, sql).rejection, null, sql);
  });
});
