/**
 * The SQL machine: a SQLite database that runs each request as one transaction. Statements come from the log, so all
 * nodes execute the same ones in the same order. Anything that could make their databases diverge is rejected, in
 * most cases before it reaches the log.
 *
 * Results may depend only on the database file, so that they are the same after a restart or a snapshot. Unordered
 * rows and floating point are allowed: the same code on the same file gives the same result.
 */
import { assert } from '../../../harness/base/assert.ts';
import type { ErrorName } from '../../../harness/contract/errors.ts';
import type { Json } from '../../../harness/base/json.ts';
import type { MachineResult, SqlRows, StateMachine } from '../machine.ts';
import { openDatabase, type Connection, type SqlValue } from './databases.ts';
import { rowsOf } from './instructions.ts';
import { rowidProblem } from './rowids.ts';
import { effectOf, parametersIn, textProblem } from './text.ts';
import { viewsProblem } from './views.ts';
import { bufferedBytesMax, programOf, rowsVisitedMax, valueBytesMax, workOf, type Program } from './work.ts';

export type SqlParams = readonly SqlScalar[] | { readonly [name: string]: SqlScalar };
type SqlScalar = null | boolean | number | string;

export interface SqlStatement {
  readonly sql: string;
  readonly params?: SqlParams;
  /** The number of rows that it must change. Otherwise the whole request is rolled back. */
  readonly changes?: number;
}

/** Statements that run atomically. A read-only request is a query, and any other is an operation. */
export interface SqlRequest {
  readonly type: 'sql';
  readonly statements: readonly SqlStatement[];
  /** Whether the request had the single-statement form, whose response is not an array. */
  readonly isSingle: boolean;
}

/** The database file, in base64. */
export interface SqlState {
  readonly database: string;
}

export interface SqlMachineSettings {
  /** Whether the statements of a request form one transaction. False only with a planted bug. */
  readonly isAtomic: boolean;
}

export const rowsMax = 1000;
/** The maximum JSON length of all rows in a response. It is bounded because sessions store the results of writes. */
export const responseLengthMax = 100_000;
/** The size of the statement caches. */
const cacheSizeMax = 200;

/** An error that rolls the request back. */
class SqlError extends Error {
  override name = 'SqlError';
  readonly error: ErrorName;

  constructor(error: ErrorName, why: string) {
    super(why);
    this.error = error;
  }
}

export class SqlMachine implements StateMachine<SqlRequest, SqlRequest, SqlState> {
  private readonly connection: Connection;
  private readonly settings: SqlMachineSettings;
  /** Caches the analysis of each statement. Valid until the schema changes. */
  private readonly programs = new Map<string, Program>();
  private schemaVersion = -1;
  /** Caches the check of each statement's text: the reason for rejecting it, or null. */
  private readonly problems = new Map<string, string | null>();

  constructor(state: SqlState | null = null, settings: SqlMachineSettings = { isAtomic: true }) {
    this.connection = openDatabase(Buffer.from(state?.database ?? '', 'base64'));
    this.settings = settings;
  }

  rejection({ type, statements }: SqlRequest): MachineResult | null {
    if (type !== 'sql')
      return { type: 'refused', error: 'not-supported', why: 'this node only accepts SQL: use POST /sql' };
    for (const [at, statement] of statements.entries()) {
      const why = this.statementProblem(statement.sql) ?? parameterProblem(statement);
      const where = statements.length === 1 ? '' : `statement ${at + 1}: `;
      if (why !== null) return { type: 'refused', error: 'malformed-request', why: `${where}${why}` };
    }
    return null;
  }

  private statementProblem(sql: string): string | null {
    const known = this.problems.get(sql);
    if (known !== undefined) return known;
    const why = textProblem(sql) ?? syntaxProblem(sql);
    if (this.problems.size >= cacheSizeMax) this.problems.clear();
    this.problems.set(sql, why);
    return why;
  }

  query(request: SqlRequest): MachineResult {
    assert(isReadOnly(request.statements), 'writes must go through the log');
    return this.transact(request, 'ROLLBACK');
  }

  preview(request: SqlRequest): MachineResult {
    return this.transact(request, 'ROLLBACK');
  }

  apply(request: SqlRequest): MachineResult {
    return this.settings.isAtomic ? this.transact(request, 'COMMIT') : this.applyNonAtomically(request);
  }

  snapshot(): SqlState {
    return { database: Buffer.from(this.connection.serialize()).toString('base64') };
  }

  private transact(request: SqlRequest, end: 'COMMIT' | 'ROLLBACK'): MachineResult {
    const { connection } = this;
    connection.exec('BEGIN');
    try {
      const results = this.runAll(connection, request.statements);
      connection.exec(end);
      // A rollback also undoes the schema version, which a different schema may then reuse.
      if (end === 'ROLLBACK' && !isReadOnly(request.statements)) this.programs.clear();
      return { type: 'sql', results, isSingle: request.isSingle };
    } catch (error) {
      // Some errors have already rolled the transaction back.
      if (connection.isTransaction) connection.exec('ROLLBACK');
      this.programs.clear();
      return errorResultOf(error);
    }
  }

  /** The planted bug: each statement runs in its own transaction, so those before a failure stay committed. */
  private applyNonAtomically({ statements, isSingle }: SqlRequest): MachineResult {
    try {
      return { type: 'sql', results: this.runAll(this.connection, statements), isSingle };
    } catch (error) {
      this.programs.clear();
      return errorResultOf(error);
    }
  }

  private runAll(connection: Connection, statements: readonly SqlStatement[]): readonly SqlRows[] {
    let visited = 0;
    let length = 0;
    return statements.map((statement) => {
      const effect = effectOf(statement.sql);
      const program = this.cachedProgram(connection, statement.sql);
      visited += checkedRows(connection, program, statement);
      if (visited > rowsVisitedMax) throw tooMuchWork('rows might be visited', visited, rowsVisitedMax);
      const rows = runStatement(connection, statement);
      const problem =
        rowidProblem(connection, program?.searches ?? []) ??
        (effect === 'defines' ? viewsProblem(connection) : null);
      if (problem !== null) throw new SqlError('txn-conflict', problem);
      length += JSON.stringify(rows).length;
      if (length > responseLengthMax)
        throw new SqlError('txn-conflict', `the response is longer than ${responseLengthMax} characters`);
      const changes = effect === 'changes' ? numberOf(connection, 'SELECT changes()') : 0;
      if (statement.changes !== undefined && statement.changes !== changes)
        throw new SqlError(
          'precondition-failed',
          `${changes} rows would change, but "changes" requires ${statement.changes}`,
        );
      return { ...rows, changes };
    });
  }

  /** The statement's analysis, or null for ALTER and DROP, which need none. */
  private cachedProgram(connection: Connection, sql: string): Program | null {
    // These cost a few passes over one table, but may change the plans of other statements.
    if (/^\s*(alter|drop)\b/i.test(sql)) {
      this.programs.clear();
      return null;
    }
    const version = numberOf(connection, 'PRAGMA schema_version');
    if (version !== this.schemaVersion || this.programs.size >= cacheSizeMax) this.programs.clear();
    this.schemaVersion = version;
    const program = this.programs.get(sql) ?? programOf(connection, sql);
    this.programs.set(sql, program);
    return program;
  }
}

/** Rejects unknown parameter names. SQLite ignores them and binds null to missing ones, which would hide a typo. */
function parameterProblem({ sql, params = [] }: SqlStatement): string | null {
  if (Array.isArray(params)) return null;
  const known = parametersIn(sql);
  const unknown = Object.keys(params).find((name) => name === '?' || !known.includes(name));
  if (unknown === undefined) return null;
  return `the statement has no parameter ${JSON.stringify(unknown)}; names in params must include their prefix, as in ":name"`;
}

/** Checks the statement's other limits, and returns an upper bound on the rows that it visits. */
function checkedRows(
  connection: Connection,
  program: Program | null,
  { sql, params = [] }: SqlStatement,
): number {
  if (program === null) return 0;
  if (program.rejection !== null) throw new SqlError('txn-conflict', program.rejection);
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  const inputBytes = 3 * (sql.length + JSON.stringify(params).length);
  const { rows, valueBytes, bufferedBytes } = workOf(connection, program, inputBytes);
  if (valueBytes > valueBytesMax)
    throw tooMuchWork('bytes might be needed for a single value', valueBytes, valueBytesMax);
  if (bufferedBytes > bufferedBytesMax)
    throw tooMuchWork('bytes might be needed for intermediate results', bufferedBytes, bufferedBytesMax);
  return rows;
}

function tooMuchWork(what: string, bound: number, allowed: number): SqlError {
  return new SqlError('txn-conflict', `too much work: up to ${bound} ${what}; the limit is ${allowed}`);
}

/** Whether a request contains only reads. */
export function isReadOnly(statements: readonly SqlStatement[]): boolean {
  return statements.every(({ sql }) => effectOf(sql) === 'reads');
}

function runStatement(connection: Connection, { sql, params = [] }: SqlStatement): Omit<SqlRows, 'changes'> {
  const statement = connection.prepare(sql);
  const rows: Json[][] = [];
  for (const row of statement.iterate(...argumentsOf(sql, params))) {
    if (rows.length >= rowsMax)
      throw new SqlError('txn-conflict', `the result has more than ${rowsMax} rows`);
    rows.push((row as unknown as SqlValue[]).map(jsonOf));
  }
  return { columns: statement.columns().map(({ name }) => name), rows };
}

/** An array fills all parameters in order, but Node takes the named ones only in an object. */
function argumentsOf(sql: string, params: SqlParams): [Record<string, SqlValue>, ...SqlValue[]] {
  const names = Array.isArray(params) ? parametersIn(sql) : Object.keys(params);
  const named: Record<string, SqlValue> = {};
  const positional: SqlValue[] = [];
  for (const [at, value] of Object.values(params).entries()) {
    const name = names[at] ?? '?';
    if (Array.isArray(params) && name.startsWith('?')) positional.push(sqlValueOf(value));
    else named[name] = sqlValueOf(value);
  }
  return [named, ...positional];
}

/**
 * Node binds every number as REAL, and only a BigInt as INTEGER. Journals hold the parameters, so moving the limit of 32
 * bits would change what they replay.
 */
function sqlValueOf(value: SqlScalar): SqlValue {
  const isInteger = typeof value === 'number' && value === (value | 0);
  return isInteger || typeof value === 'boolean' ? BigInt(value) : value;
}

/** JSON has no blobs or infinity. The journal would turn infinity into null, and nodes would diverge. */
function jsonOf(value: SqlValue): Json {
  if (value instanceof Uint8Array) return { base64: Buffer.from(value).toString('base64') };
  if (typeof value === 'bigint') return Number(value);
  return typeof value === 'number' && !Number.isFinite(value) ? null : value;
}

function numberOf(connection: Connection, sql: string): number {
  return Number(rowsOf(connection, sql)[0]![0]);
}

/** Failures of this node rather than of the statement. Other nodes may not see them, so this node must stop. */
const nodeProblem =
  /^(out of memory|disk I\/O error|database disk image is malformed|file is not a database|unable to open|database is locked|bad parameter)/;

/** Converts an error to the request's result. Throws if the failure is specific to this node. */
function errorResultOf(error: unknown): MachineResult {
  if (error instanceof SqlError) return { type: 'refused', error: error.error, why: error.message };
  if (!(error instanceof Error) || !('errcode' in error) || nodeProblem.test(error.message)) {
    throw new Error(`SQLite failed: ${String(error)}`, { cause: error });
  }
  return { type: 'refused', error: errorNameOf(error.message), why: error.message };
}

/** A missing table is an observation of the state, just like a missing key. */
function errorNameOf(message: string): ErrorName {
  return message.startsWith('no such table') ? 'key-does-not-exist' : 'txn-conflict';
}

/** An empty database for syntax checks, which do not depend on any table. */
let blank: Connection | null = null;

function syntaxProblem(sql: string): string | null {
  blank ??= openDatabase();
  try {
    blank.prepare(sql);
  } catch (error) {
    const { message } = error as Error;
    if (/syntax error|incomplete input|unrecognized token/.test(message)) return message;
  }
  return null;
}
