/** Events whose parts have other names than in history.jsonl: rows of a table, or JSON objects. */
import type { Json, JsonObject } from '../../../nodes/kernel/wire.ts';
import type { OpType } from '../../contract/event.ts';
import { Growing } from '../columns/growing.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { opTypes } from '../columns/events.ts';
import { HistoryFileError } from '../historyWriter.ts';
import { chosenAmong, columnsOf, unitOfColumn, type Columns, type Row } from './columnRoles.ts';
import type { HistoryRead } from './format.ts';
import { appendEvent } from './jsonEvent.ts';
import { typeIn, typeOf } from './eventTypes.ts';
import { isAbsent, isOutcome, outcomeOf } from './outcomes.ts';
import { wholeValue } from '../parts.ts';
import { ProcessNames } from './processNames.ts';
import { settledFromEitherEnd } from './settledEvents.ts';
import { Times } from './times.ts';

/** Reads rows that are an event each; the column `type` says whether it is an invocation. O(rows). */
export function readEventRows(
  file: string,
  rows: Iterable<Row>,
  type: string,
  chosen: Columns = {},
): HistoryRead {
  const builder = new HistoryBuilder();
  const lines = new Growing(Int32Array);
  const processes = new ProcessNames();
  const times = new Times();
  /** By event, counted from the first one; an event without a time has its place. */
  const timesOf = new Growing(Float64Array);
  let earliest = 0;
  const allNames = new Set<string>();
  /** By the names of a row: not every object has all members. */
  const known = new Map<string, Columns & { readonly time?: string | undefined }>();
  const columnsIn = (fields: JsonObject): Columns & { readonly time?: string | undefined } => {
    const names = Object.keys(fields).filter((name) => name !== type);
    const signature = JSON.stringify(names);
    let columns = known.get(signature);
    if (columns === undefined) {
      names.forEach((name) => allNames.add(name));
      const found = columnsOf(names, chosenAmong(names, chosen), file);
      columns = { ...found, time: found.start ?? names.find((name) => /^(?:time|timestamp|ts)/i.test(name)) };
      known.set(signature, columns);
    }
    return columns;
  };
  for (const { line, fields } of rows) {
    const columns = columnsIn(fields);
    const given = (name: string | undefined): Json => (name === undefined ? undefined : fields[name]) ?? null;
    const refuse = (problem: string): never => {
      throw new HistoryFileError(file, line, problem);
    };
    const actor = given(columns.process);
    const at =
      columns.time === undefined ? undefined : times.read(given(columns.time), unitOfColumn(columns.time));
    const named = given(columns.f);
    const f = typeof named === 'string' ? named.trim().toLowerCase() : named;
    const output = given(columns.output);
    const isStatus = columns.value !== undefined && columns.status === undefined && isOutcome(output);
    const status = isStatus ? output : given(columns.status);
    const error = given(columns.error);
    const said = given(columns.value) ?? (isStatus ? null : output);
    const value = typeof f === 'string' && isAbsent(f, status ?? error, said) ? null : said;
    const event: JsonObject = {
      process: actor === 'nemesis' ? actor : processes.numberOf(actor, 0),
      type:
        typeIn(type, given(type)) === 'ok' && typeOf(given(type)) === undefined
          ? endedAs({ f, value, error, status }, refuse)
          : (typeIn(type, given(type)) ?? given(type)),
      f,
      key: given(columns.key),
      value: typeof f === 'string' ? wholeValue(f, value, fields) : value,
      node: given(columns.node),
      error,
    };
    appendEvent(builder, event, refuse, JSON.stringify(fields));
    timesOf.push(at ?? lines.length);
    earliest = Math.min(earliest, at ?? 0);
    lines.push(line);
  }
  // A column that somebody names has to be there, if only in some of the rows.
  columnsOf([...allNames], chosen, file);
  const { events } = builder.build();
  const timeNs = timesOf.filled().map((time) => time - earliest);
  const history = new History({ ...events, timeNs });
  const read = settledFromEitherEnd(file, history, (index) => lines.at(index) ?? 1, []);
  return { ...read, repeatsArguments: false, hasOwnUnit: !times.isInNs };
}

/** What became of an operation whose event only says that it ended: its status or an error may say more. */
function endedAs(
  {
    f,
    value,
    ...ended
  }: { readonly f: Json; readonly value: Json; readonly error: Json; readonly status: Json },
  refuse: (problem: string) => never,
): OpType {
  const name = typeof f === 'string' ? f : '';
  const outcome = outcomeOf({ f: name, value: null, output: value, answered: value, hasEnd: true, ...ended });
  return (
    (outcome === undefined ? undefined : opTypes[outcome]) ??
    refuse(`expected a status (ok, fail or info), found ${JSON.stringify(ended.status)}`)
  );
}
