/** Generates the other plausible mappings of a file. Settings that the user chose explicitly have no alternatives. */
import { describeOutcome, describeWithResponse } from '../../checkers/describe.ts';
import { nullId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { doubtFromNotes } from '../../history/formats/clientNotes.ts';
import { inEnglish } from '../../history/inEnglish.ts';
import { overridden, type Mapping } from '../../history/tables/mapping.ts';
import { typeOf } from '../../history/tables/statuses.ts';
import { isRun, possibleErrors, possibleKeys } from '../../history/tables/unmapped.ts';
import { shellQuote } from '../../text/shellQuote.ts';
import { checkInputOf, isInitialUnspecified, type CheckInput } from '../input.ts';
import { readRecording, tableOf } from '../recording.ts';
import { distinct } from '../shapes.ts';
import { untimedPlan } from '../untimed.ts';
import { isKeyValue, isNullToken, readBeforeWritten, valueFlow } from '../valueFlow.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

export interface Alternative {
  /** Describes the ambiguity and how to resolve it. */
  readonly choice: Phrase;
  /** The input under this alternative. Absent if only the user can supply it; it then counts as decisive. */
  readonly apply?: () => CheckInput;
  /** A warning about the file that is pointless if this alternative gives the same verdict. */
  readonly warning?: string;
}

/** `valid` is the verdict so far. Most alternatives can only make an invalid history valid. */
export type Alternatives = (input: CheckInput, valid: boolean) => Iterable<Alternative>;

/** Applies a changed mapping, and reads the file again if that is needed. */
export function remapped({ recording, options }: CheckInput, changes: Mapping): () => CheckInput {
  const changed = { ...options, mapping: overridden(options.mapping, changes) };
  const isReread = (changes.columns ?? changes.statuses ?? changes.flags) !== undefined;
  return () => checkInputOf(isReread ? readRecording(recording.source, changed) : recording, changed);
}

export const mappingFlag = (mapping: Mapping): string => `--mapping ${shellQuote(JSON.stringify(mapping))}`;

/** A line that was skipped, or read as a note, may be an operation. Only the user can tell which. */
export function* missingOperations({ recording }: CheckInput, valid: boolean): Iterable<Alternative> {
  const { skipped, history } = recording;
  if (skipped !== undefined) yield { choice: message('check.skipped-operation', { skipped }) };
  const choice = valid ? undefined : doubtFromNotes(history.events);
  if (choice !== undefined) yield { choice };
}

export function* eventOrders({ recording, options }: CheckInput): Iterable<Alternative> {
  if (recording.outOfOrderWarning === undefined || options.sort !== undefined) return;
  const sorted = { ...options, sort: 'time' } as const;
  yield {
    choice: message('check.two-orders'),
    warning: recording.outOfOrderWarning,
    apply: () => checkInputOf(readRecording(recording.source, sorted), sorted),
  };
}

/** A column of mostly zeros may hold exit codes instead of booleans, and an ignored column may hold errors. */
export function* statusColumns(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { recording, options } = input;
  const column = recording.mapped?.mapping.columns.status ?? '';
  const rows = /stat|code|outcome|result/.test(inEnglish(column))
    ? (recording.mapped?.table.lines ?? [])
    : [];
  const written = rows.map((_, row) => recording.mapped?.table.cell(column, row));
  // Go's `omitempty` leaves 0 out.
  const cells = written.includes(1) && !written.includes(0) ? written.map((cell) => cell ?? 0) : written;
  const count = (status: number): number => cells.filter((cell) => cell === status).length;
  if (
    options.mapping.statuses?.[0] === undefined &&
    count(0) > 0 &&
    count(0) >= count(1) &&
    !(valid && hasResults(input))
  ) {
    const [codes, booleans] = [
      { 0: 'ok', 1: 'info' },
      { 0: 'info', 1: 'ok' },
    ] as const;
    yield {
      choice: message('check.codes-or-booleans', {
        column,
        codes: mappingFlag({ statuses: codes }),
        booleans: mappingFlag({ statuses: booleans }),
      }),
      apply: remapped(input, { statuses: { ...codes, ...options.mapping.statuses } }),
    };
  }
  const table = valid ? undefined : tableOf(recording);
  for (const error of table ? possibleErrors(table) : [])
    yield {
      choice: message('check.error-column', { column: error }),
      apply: remapped(input, { columns: { error } }),
    };
}

/**
 * Whether a successful read returned a value. If the history is valid, that confirms that its status means success.
 */
function hasResults({ history, spec }: CheckInput): boolean {
  return [...spec.observers, 'dequeue', 'pop'].some((f) =>
    distinct(history, f, 'output').some((id) => id !== nullId),
  );
}

/** Separating runs can also reveal a violation: a read of a value from an earlier run. */
export function* missingKeys(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const table = input.options.mapping.columns?.key === undefined ? tableOf(input.recording) : undefined;
  for (const name of table ? possibleKeys(table) : []) {
    const key = [name, table?.mapping.columns.key ?? []].flat().join('+');
    if (!valid || isRun(name))
      yield {
        choice: message('check.key-column', { name, key }),
        apply: remapped(input, { columns: { key } }),
      };
  }
}

/**
 * A table of operations may come from a system with existing data, whereas Jepsen-style tests start with empty
 * objects.
 */
function mayStartWithData({ recording: { mapped }, options: { mapping } }: CheckInput): boolean {
  if (mapped === undefined || mapping.spec !== undefined || mapping.initial !== undefined) return false;
  return !mapped.table.values(mapped.mapping.columns.event).some((type) => typeOf(type) === 'invoke');
}

/** A value that was never written may be a client's placeholder for a missing value, such as -1, or be there from the start. */
export function* nullTokens(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  if (valid || !isInitialUnspecified(input) || options.mapping.nulls !== undefined) return;
  const [removeOp] = ['dequeue', 'pop'].filter((f) => spec.operations.some((operation) => operation.f === f));
  const hasTransactions = spec.operations.some(({ f }) => f === 'txn');
  if (removeOp === undefined && !hasTransactions && !isKeyValue(history, spec)) return;
  const unwritten = [...valueFlow(history, spec).unwritten].map(([id, isEarly]) => ({
    value: history.events.values.get(id),
    isEarly,
  }));
  // In Jepsen's formats, which have no rows, a register starts at nil or 0.
  const hasRows = recording.source.format.rows !== undefined;
  const mayBeInitial = removeOp === undefined && (hasTransactions ? mayStartWithData(input) : hasRows);
  const tokens = unwritten
    .filter(({ value, isEarly }) => isNullToken(value) || (isEarly && mayBeInitial))
    .map(({ value }) => value)
    // Each key has only one initial value.
    .slice(0, Math.max(1, history.events.keyNames.size));
  if (tokens.length === 0) return;
  const [text, known] = [JSON.stringify(tokens[0]), recording.mapped?.mapping.nulls ?? []];
  const nulls = [...known, ...tokens];
  // `--initial` gives all registers the same value.
  const ifInitial =
    tokens.length > 1 && !hasTransactions
      ? message('check.initial-values', { value: text, ifSo: mappingFlag({ nulls }) })
      : message('check.initial-or-null', { value: text });
  yield {
    choice:
      removeOp === undefined
        ? ifInitial
        : message('check.empty-token', {
            f: removeOp,
            value: text,
            ifEmpty: mappingFlag({ nulls }),
            otherwise: mappingFlag({ nulls: known }),
          }),
    apply: remapped(input, { nulls }),
  };
}

/** A start that goes against the conventions of Jepsen's tests. It casts no doubt on a violation, but the user is told how to state it. */
export function* unusualStarts(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec } = input;
  const hasRegisters = isKeyValue(history, spec) || spec.name === 'rw-register';
  if (valid || !isInitialUnspecified(input) || !hasRegisters) return;
  const [id] = [...valueFlow(history, spec).unwritten].find(([, isEarly]) => isEarly) ?? [];
  if (id === undefined) return;
  const initial = history.events.values.get(id);
  yield {
    choice: message('check.maybe-initial', { value: JSON.stringify(initial) }),
    apply: remapped(input, { spec: spec.name, initial }),
  };
}

/** The first response from a counter or a collection may show data from before the history. */
export function* initialStates(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec } = input;
  const empty = /^(?:(?:bounded-)?counter|inventory)$/.test(spec.name)
    ? '0'
    : /^(?:set|append|stack)$|queue$/.test(spec.name) && '[]';
  if (valid || !empty || !mayStartWithData(input)) return;
  const { length, f, key, input: given, output, outcome, start, end } = history.operations;
  const { fNames, values } = history.events;
  /** The first successful operation on each key, or −1 if an update may have preceded it. */
  const first = new Map<number | undefined, number>();
  const isUpdate = (row: number): boolean => !spec.observers.includes(fNames.get(f[row] ?? 0));
  for (let row = 0; row < length; row++) {
    const object = spec.byKey ? key[row] : 0;
    const before = first.get(object);
    if (before === undefined && outcome[row] === okOutcome) first.set(object, row);
    else if (isUpdate(row) && (before === undefined || (start[row] ?? 0) < (end[before] ?? 0)))
      first.set(object, -1);
  }
  for (const row of first.values()) {
    const [argument = nullId, result = nullId] = [given[row], output[row]];
    // An element that is added later is not evidence of existing data.
    if (row < 0 || (isUpdate(row) && argument === nullId && result !== nullId && given.includes(result)))
      continue;
    const request = { f: fNames.get(f[row] ?? 0), value: values.get(argument) };
    if (spec.step(spec.init(), request, { value: values.get(result) }) === 'inconsistent')
      yield {
        choice:
          `${describeOutcome(history.operation(row))} before anything was added. Pass the ` +
          `initial state as JSON with --initial (use '${empty}' if the system started empty)`,
      };
  }
}

/** In a leaderless store, an acknowledged write may lose to an earlier one. With a leader or a log, it is then lost. */
export function* writeOrders(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { spec, options, plan } = input;
  const isOpen = options.mapping.writeOrder === undefined && spec.accesses !== undefined;
  if (!valid || !isOpen || !plan.levels.includes('no-lost-writes')) return;
  const [log, merged] = [mappingFlag({ writeOrder: 'log' }), mappingFlag({ writeOrder: 'merged' })];
  yield {
    choice: message('check.write-order', { log, merged }),
    apply: remapped(input, { writeOrder: 'log' }),
  };
}

/** A value that is read before its write starts suggests that the clients' wall clocks differ. */
export function* clockSkew(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const {
    history,
    spec,
    recording,
    options: {
      mapping: { initial, spec: chosen },
    },
  } = input;
  const early =
    !valid && recording.hasWallClocks && chosen === undefined ? readBeforeWritten(history, spec) : -1;
  if (early === -1) return;
  yield {
    choice:
      `${describeWithResponse(history.operation(early))} before any write of that value started. If the clients' ` +
      'clocks differ, pass --guarantee sequential, which ignores real time. If the key started with that value, pass ' +
      `--initial. If neither applies, pass --spec ${spec.name} to have this reported as a violation`,
    apply: () => ({
      ...input,
      plan: untimedPlan({ spec, ...(initial !== undefined && { initial }) }, ['sequential']),
    }),
  };
}
