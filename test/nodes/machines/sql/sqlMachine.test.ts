/** The SQL machine: transactions, limits, snapshots and determinism. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { MachineResult } from '../../../../nodes/machines/machine.ts';
import {
  responseLengthMax,
  rowsMax,
  SqlMachine,
  type SqlParams,
  type SqlRequest,
  type SqlState,
  type SqlStatement,
} from '../../../../nodes/machines/sql/sqlMachine.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { statement, request } from './requests.ts';

/** The rows of the last statement, or the error message. */
function outcome(result: MachineResult): Json {
  if (result.type === 'refused') return `${result.error}: ${result.why}`;
  assert(result.type === 'sql');
  return result.results.at(-1)?.rows ?? [];
}

const textOf = (rows: Json): string => (typeof rows === 'string' ? rows : JSON.stringify(rows));

class Subject {
  readonly machine: SqlMachine;

  constructor(machine = new SqlMachine()) {
    this.machine = machine;
  }

  do(...statements: (SqlStatement | string)[]): Json {
    return outcome(this.machine.apply(request(...statements)));
  }

  read(sql: string, params?: SqlParams): Json {
    return outcome(this.machine.query(request(statement(sql, params))));
  }
}

describe('the SQL machine', () => {
  it('applies statements and returns rows', () => {
    const subject = new Subject();
    assert.deepEqual(subject.do('CREATE TABLE t (a INTEGER PRIMARY KEY, b)'), []);
    assert.deepEqual(subject.do(statement('INSERT INTO t (b) VALUES (?) RETURNING a', ['x'])), [[1]]);
    assert.deepEqual(subject.do(statement('INSERT INTO t (b) VALUES (:b)', { ':b': null })), []);
    assert.deepEqual(subject.read('SELECT a, b FROM t ORDER BY a'), [
      [1, 'x'],
      [2, null],
    ]);
    const result = subject.machine.apply(request('UPDATE t SET b = 1'));
    assert(result.type === 'sql');
    assert.deepEqual(result.results, [{ columns: [], rows: [], changes: 2 }]);
  });

  it('applies the statements of a request atomically', () => {
    const subject = new Subject();
    subject.do('CREATE TABLE t (a CHECK (a >= 0))', 'INSERT INTO t VALUES (3)');
    for (const [statements, error] of [
      [['UPDATE t SET a = a + 5', 'UPDATE t SET a = a - 9'], /txn-conflict: CHECK/],
      [
        ['INSERT INTO t VALUES (1)', statement('UPDATE t SET a = 4 WHERE a = 99', [], 1)],
        /precondition-failed/,
      ],
      [['INSERT INTO t VALUES (1)', 'SELECT * FROM missing'], /key-does-not-exist: no such table/],
      [['CREATE TABLE u (a)', 'INSERT INTO u VALUES (elsewhere)'], /no such column/],
      [['DROP TABLE t', statement('VALUES (?)', [1, 2])], /out of range/],
      [['INSERT OR ROLLBACK INTO t VALUES (-1)'], /CHECK/],
    ] as const) {
      assert.match(textOf(subject.do(...statements)), error);
      assert.deepEqual(subject.read('SELECT a FROM t'), [[3]]);
      assert.deepEqual(subject.read("SELECT name FROM sqlite_schema WHERE name = 'u'"), []);
    }
  });

  it('splits requests only with the planted bug', () => {
    const split = new Subject(new SqlMachine(null, { isAtomic: false }));
    split.do('CREATE TABLE t (a)', 'INSERT INTO t VALUES (1)');
    assert.match(
      textOf(split.do('INSERT INTO t VALUES (2)', 'INSERT INTO missing VALUES (1)')),
      /no such table/,
    );
    assert.deepEqual(split.read('SELECT count(*) FROM t'), [[2]]);
  });

  it('previews a request without side effects', () => {
    const subject = new Subject();
    const before = subject.machine.snapshot();
    const made = request('CREATE TABLE t (a)', 'INSERT INTO t VALUES (1)', 'SELECT a FROM t');
    assert.deepEqual(outcome(subject.machine.preview(made)), [[1]]);
    assert.match(textOf(subject.read('SELECT a FROM t')), /no such table/);
    assert.equal(subject.machine.snapshot().database.length, before.database.length);
    assert.deepEqual(outcome(subject.machine.apply(made)), [[1]]);
  });

  it('rejects invalid SQL and key–value requests before they are started', () => {
    const { machine } = new Subject();
    const why = (...statements: string[]): string => {
      const refusal = machine.rejection(request(...statements));
      return refusal?.type === 'refused' ? `${refusal.error}: ${refusal.why}` : 'none';
    };
    assert.match(why('SELECT FROM'), /malformed-request: near/);
    assert.match(
      why('SELECT 1', 'INSERT INTO t VALUES (random())'),
      /malformed-request: statement 2: random/,
    );
    assert.match(why("SELECT 'open"), /malformed-request: unrecognized token/);
    assert.equal(
      why('SELECT a FROM missing', 'UPDATE missing SET a = 1'),
      'none',
      'it depends on the tables',
    );
    const other = machine.rejection({ type: 'put', key: 'k', value: 1 } as unknown as SqlRequest);
    assert.equal(other?.type === 'refused' && other.error, 'not-supported');
  });

  it('binds named parameters, and rejects unknown names', () => {
    const subject = new Subject();
    const sql = `SELECT :a, @b, $c, ?4, :ñ, ':text', "$name" FROM (SELECT 1 AS "$name")`;
    const params = { ':a': 1, '@b': 2, $c: 3, '?4': 4, ':ñ': 5 };
    assert.deepEqual(subject.read(sql, params), [[1, 2, 3, 4, 5, ':text', 1]]);
    assert.equal(subject.machine.rejection(request(statement(sql, params))), null);
    for (const name of ['a', ':A', ':text', '$name', '?1', '']) {
      const refusal = subject.machine.rejection(request(statement(sql, { ...params, [name]: 1 })));
      assert(refusal?.type === 'refused' && refusal.error === 'malformed-request', name);
      assert.match(refusal.why, new RegExp(`no parameter "${name.replace(/[$?]/g, '\\$&')}"`));
    }
  });

  it('returns only values that JSON can represent', () => {
    const rows = new Subject().read("SELECT 1, 2.5, 'ñ', NULL, x'00ff', 9e999, -9e999, ?, ?", [
      true,
      2 ** 40,
    ]);
    assert.deepEqual(rows, [[1, 2.5, 'ñ', null, { base64: 'AP8=' }, null, null, 1, 2 ** 40]]);
    assert.deepEqual(JSON.parse(JSON.stringify(rows)), rows);
  });

  it('limits rows, response length, work and file size', () => {
    const subject = new Subject();
    const many = (count: number): string => Array.from({ length: count }, (_, at) => `(${at})`).join(', ');
    subject.do('CREATE TABLE t (a)', `INSERT INTO t VALUES ${many(rowsMax)}`);
    assert.equal((subject.read('SELECT a FROM t') as Json[]).length, rowsMax);
    subject.do(`INSERT INTO t VALUES ${many(800)}`);
    assert.match(textOf(subject.read('SELECT a FROM t')), /more than 1000 rows/);
    assert.match(
      textOf(subject.read('SELECT count(*) FROM t AS x, t AS y WHERE x.a < y.a')),
      /too much work/,
    );
    assert.deepEqual(subject.read('SELECT count(*), max(a) FROM t WHERE a < 900'), [[1700, 899]]);
    const long = 'x'.repeat(responseLengthMax);
    assert.match(textOf(subject.read('SELECT ?', [long])), /longer than/);
    subject.do('CREATE TABLE big (a)', statement('INSERT INTO big VALUES (?)', [long]));
    let full: Json = null;
    for (let round = 0; round < 10 && !textOf(full).includes('full'); round++)
      full = subject.do('INSERT INTO big SELECT a FROM big');
    assert.equal(full, 'txn-conflict: database or disk is full');
    assert.deepEqual(subject.do('DELETE FROM big', 'SELECT count(*) FROM big'), [[0]], 'it recovers');
  });

  it('analyses a statement again after a schema change', () => {
    const subject = new Subject();
    const sql = 'SELECT count(*) FROM t AS x, u AS y WHERE x.a <= y.a';
    subject.do('CREATE TABLE u (a)', 'CREATE TABLE t (a)', sql);
    // The rollback also undoes the schema version, which the next request reuses.
    subject.do('DROP TABLE t', 'CREATE VIEW t AS SELECT 1 AS a', sql, 'SELECT * FROM missing');
    const list = Array.from({ length: 900 }, () => '(1)').join(', ');
    subject.do('CREATE VIEW other AS SELECT 1', 'DROP VIEW other', 'DROP TABLE t', 'CREATE TABLE t (a)');
    subject.do(`INSERT INTO t VALUES ${list}`, `INSERT INTO u VALUES ${list}`);
    assert.deepEqual(subject.read(sql), [[810_000]]);
    subject.do(`INSERT INTO t VALUES ${list}`, `INSERT INTO u VALUES ${list}`);
    assert.match(textOf(subject.read(sql)), /too much work/);
  });

  it('rejects temporary tables, however their name is quoted', () => {
    for (const name of ["'temp'.x", "'TEMP' . x", '"temp".x', "'temp'/**/.x"]) {
      const subject = new Subject();
      assert.match(textOf(subject.do(`CREATE TABLE ${name} (a)`)), /not (be )?replicated/, name);
      assert.match(textOf(subject.do(`CREATE VIEW ${name} AS SELECT 1`)), /not (be )?replicated/, name);
    }
    const refusal = new SqlMachine().rejection(request("CREATE TABLE 'temp'.x (a)"));
    assert.equal(refusal?.type, 'refused', 'before anything starts');
  });

  it('never assigns a random rowid', () => {
    const last = '9223372036854775807';
    const tables = [
      'CREATE TABLE t (a INTEGER PRIMARY KEY, b UNIQUE)',
      'CREATE TABLE plain (a UNIQUE)',
      'CREATE TABLE shadowed (rowid, _rowid_)',
      'CREATE TABLE nameless (rowid, oid, _rowid_)',
    ];
    for (const [why, ...statements] of [
      [/2\^62/, `INSERT INTO t VALUES (${last}, 1)`],
      [/2\^62/, `INSERT INTO t VALUES (${last}, 1), (NULL, 2)`],
      [/2\^62/, 'INSERT INTO t VALUES (1, 1)', `UPDATE t SET a = ${last}`],
      [/2\^62/, 'INSERT INTO t VALUES (4611686018427387904, 1)'],
      [/2\^62/, `INSERT INTO plain (oid, a) VALUES (${last}, 1)`, 'INSERT INTO plain (a) VALUES (2)'],
      [/2\^62/, `INSERT INTO shadowed (oid) VALUES (${last})`],
      [/every alias/, 'INSERT INTO nameless VALUES (1, 2, 3)'],
      [/only one row/, `REPLACE INTO t VALUES (${last}, 1), (NULL, 1)`],
      [
        /only one row/,
        `INSERT INTO t VALUES (${last}, 1), (NULL, 2), (7, 1) ON CONFLICT (b) DO UPDATE SET a = 5`,
      ],
    ] as const) {
      const subject = new Subject();
      subject.do(...tables);
      assert.match(textOf(subject.do(...statements)), why, statements.join('; '));
    }
    const subject = new Subject();
    subject.do(...tables);
    assert.deepEqual(subject.do('INSERT INTO t VALUES (4611686018427387903, 1) RETURNING 1'), [[1]]);
    assert.deepEqual(subject.do("REPLACE INTO plain VALUES ('a'), ('b') RETURNING rowid"), [[1], [2]]);
    assert.deepEqual(subject.do('REPLACE INTO t VALUES (7, 1)', 'SELECT a, b FROM t'), [[7, 1]]);
  });

  it('limits the expansion of nested views, in any order of creation', () => {
    const levels = Array.from({ length: 30 }, (_, at) => at + 1);
    const view = (at: number): string =>
      `CREATE VIEW v${at} AS SELECT a FROM "V${at - 1}" UNION ALL SELECT a FROM 'v${at - 1}'`;
    for (const order of [levels, levels.toReversed()]) {
      const subject = new Subject();
      subject.do('CREATE TABLE v0 (a)', 'INSERT INTO v0 VALUES (1)');
      const answers = order.map((at) => textOf(subject.do(view(at))));
      assert(answers.some((answer) => /views expanded/.test(answer)));
      assert(answers.filter((answer) => answer === '[]').length > 8, 'a few levels are allowed');
      const renamed = textOf(subject.do('ALTER TABLE v0 RENAME TO w0'));
      assert.match(renamed, /^\[\]$|no such table/, 'it visits every view, and terminates');
    }
    const subject = new Subject();
    subject.do('CREATE TABLE v0 (a)', 'INSERT INTO v0 VALUES (1)', view(1), view(2), view(3));
    assert.deepEqual(subject.read('SELECT count(*) FROM v3'), [[8]]);
    const many = Array.from({ length: 400 }, () => '(SELECT max(a) FROM v3)').join(' + ');
    assert.match(textOf(subject.read(`SELECT ${many}`)), /views expanded/);
    // A view with the same name as its own column, and as columns elsewhere.
    subject.do('CREATE VIEW a AS SELECT a FROM v0');
    assert.deepEqual(subject.read('SELECT a FROM a'), [[1]]);
  });

  it('restores from a snapshot, which later writes do not affect', () => {
    const subject = new Subject();
    subject.do('CREATE TABLE t (a INTEGER PRIMARY KEY AUTOINCREMENT, b)', "INSERT INTO t (b) VALUES ('x')");
    const state = JSON.parse(JSON.stringify(subject.machine.snapshot())) as SqlState;
    subject.do("UPDATE t SET b = 'y'", 'DELETE FROM t');
    const later = new Subject(new SqlMachine(state));
    assert.deepEqual(later.read('SELECT a, b FROM t'), [[1, 'x']]);
    assert.deepEqual(later.do('DELETE FROM t', 'INSERT INTO t (b) VALUES (2) RETURNING a'), [[2]]);
  });

  it('fills parameters of every form from an array, in the order that SQLite numbers them', () => {
    const subject = new Subject();
    assert.deepEqual(subject.read('SELECT :a, ?, :a, @b, ?2, ?', [1, 2, 3, 4]), [[1, 2, 1, 3, 2, 4]]);
    assert.deepEqual(subject.read('SELECT ?3, :b, ?1', [1, 2, 3, 4]), [[3, 4, 1]]);
    assert.deepEqual(subject.read('SELECT :a, @a', { ':a': 1, '@a': 2 }), [[1, 2]]);
    assert.deepEqual(subject.read('SELECT $a::b, $a(x), ?', [1, 2]), [[1, 2, null]]);
    assert.equal(subject.read('SELECT :a', [1, 2]), 'txn-conflict: column index out of range');
  });

  it('binds whole numbers and booleans as integers, and reads integers of any size', () => {
    const types = new Subject().read('SELECT typeof(?), typeof(?), typeof(?), 1 << 62', [7, true, 0.5]);
    assert.deepEqual(types, [['integer', 'integer', 'real', 2 ** 62]]);
  });

  it('restores the snapshots of release 1.2.0', () => {
    const stored = readFileSync(new URL('snapshot-1.2.0.json', import.meta.url), 'utf8');
    const subject = new Subject(new SqlMachine(JSON.parse(stored) as SqlState));
    // The table has a foreign key that its rows break, and a default in double quotes.
    assert.deepEqual(subject.do('INSERT INTO t (a) VALUES (8)', 'SELECT a, b FROM t'), [
      [7, 'é'],
      [8, 'none'],
    ]);
  });
});
