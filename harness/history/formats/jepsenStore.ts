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
}

/** The store that a history belongs to. Undefined unless the file has one of Jepsen's standard names. */
export function storeOf(file: string): Store | undefined {
  if (!/^history\.(?:edn|txt)(?:\.gz)?$/.test(basename(file))) return undefined;
  const folder = realpathSync(dirname(file));
  const log = join(folder, 'jepsen.log');
  const [, command = ''] = /Command line:\s*(.*)/.exec(existsSync(log) ? headOf(log) : '') ?? [];
  const option = (names: string): string | undefined =>
    new RegExp(` (?:${names})[ =]+(\\S+)`).exec(command)?.[1];
  return {
    workload: option('-w|--workload') ?? basename(dirname(folder)),
    models: option('--consistency-models')?.split(',') ?? [],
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
  const textFile = join(dirname(file), 'history.txt');
  if (basename(file) !== 'history.edn' || !events.f.some((_, event) => isBare(event))) return read;
  const text = existsSync(textFile) ? jepsenText.read(textFile).history.events : undefined;
  if (!isDeepStrictEqual([text?.type, text?.process], [events.type, events.process]) || text === undefined) {
    const warning = `${file}: some polls have no result in this file; put history.txt from the same run next to it, and Ordeal will read the results from there`;
    return { ...read, warnings: [...read.warnings, warning] };
  }
  const value = events.value.map((id, event) =>
    isBare(event) ? events.values.idOf(text.values.get(text.value[event] ?? 0)) : id,
  );
  return { ...read, history: new History({ ...events, value }, reading) };
}
