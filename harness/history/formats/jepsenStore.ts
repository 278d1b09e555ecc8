/** Supplements a history with information from the other files in its Jepsen store folder, `store/TEST/TIME/`. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { okType } from '../columns/events.ts';
import { History } from '../columns/history.ts';
import { headOf } from './fileBytes.ts';
import type { HistoryRead } from './format.ts';
import { jepsenText } from './jepsenText.ts';

export interface Store {
  /** The `--workload` of the run, or else the name of the test. */
  readonly workload: string;
  /** Its `--consistency-models`, in Elle's names. */
  readonly models: readonly string[];
  readonly modelsFlag: string;
  /** Its `results.edn` has the fields of Knossos's analysis. */
  readonly isForKnossos: boolean;
}

/** The path of a file in a store folder, gzipped or not. */
function storeFile(folder: string, name: string): string | undefined {
  return [name, `${name}.gz`].map((one) => join(folder, one)).find((path) => existsSync(path));
}

/** The store that a history belongs to. Undefined unless the file has one of Jepsen's standard names. */
export function storeOf(file: string): Store | undefined {
  if (!/^history\.(?:edn|txt)(?:\.gz)?$/.test(basename(file))) return undefined;
  const folder = realpathSync(dirname(file));
  const log = storeFile(folder, 'jepsen.log');
  const [, command = ''] = /Command line:\s*(.*)/.exec(log ? headOf(log) : '') ?? [];
  const option = (names: string): string | undefined =>
    new RegExp(` (?:${names})[ =]+(\\S+)`).exec(command)?.[1];
  const modelsFlag = /--expected-consistency-model/.exec(command)?.[0] ?? '--consistency-models';
  const results = storeFile(folder, 'results.edn');
  return {
    workload: option('-w|--workload') ?? basename(dirname(folder)),
    models: option(modelsFlag)?.split(',') ?? [],
    modelsFlag,
    isForKnossos: results !== undefined && /:(?:analyzer|configs|final-paths)\s/.test(headOf(results)),
  };
}

/**
 * Maelstrom's history.edn records each final Kafka poll with the value of its invocation, `[[:poll]]`. The history.txt
 * beside it has the same events with the results, but no times or marks, so the two are combined.
 */
export function withPollResults(file: string, read: HistoryRead): HistoryRead {
  const { events, reading } = read.history;
  const poll = events.fNames.find('poll');
  const isBare = (event: number): boolean =>
    events.f[event] === poll &&
    events.type[event] === okType &&
    isDeepStrictEqual(events.values.get(events.value[event] ?? 0), [['poll']]);
  if (basename(file, '.gz') !== 'history.edn' || !events.f.some((_, event) => isBare(event))) return read;
  const textFile = storeFile(dirname(file), 'history.txt');
  const text = textFile ? jepsenText.read(textFile).history.events : undefined;
  if (!isDeepStrictEqual([text?.type, text?.process], [events.type, events.process]) || text === undefined) {
    const warning = `${file}: some polls have no result in this file; put history.txt from the same run next to it, and Ordeal will read the results from there`;
    return { ...read, warnings: [...read.warnings, warning] };
  }
  const value = events.value.map((id, event) =>
    isBare(event) ? events.values.idOf(text.values.get(text.value[event] ?? 0)) : id,
  );
  return { ...read, history: new History({ ...events, value }, reading) };
}
