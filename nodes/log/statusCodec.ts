/** Writes a status with only the change to its log, and reads it back. Unchanged entries keep their identity, as invariants expect. */
import type { StatusCodec } from '../kernel/model.ts';
import { Log, type Index, type LogEntry, type LogView, type Term } from './log.ts';

interface LogChange<E> {
  readonly baseIndex: Index;
  readonly baseTerm: Term;
  /** `entries` replace everything from this index on. */
  readonly from: Index;
  readonly entries: readonly E[];
}

export function logStatusCodec<E extends LogEntry, Status extends { readonly log: LogView<E> }>(
  termOf: (entry: E) => Term,
): StatusCodec<Status> {
  return {
    encode: (status, previous) => ({ ...status, log: changeOf(status.log, previous?.log) }),
    decoder() {
      const log = new Log(termOf);
      return (encoded) => {
        apply(log, (encoded as { readonly log: LogChange<E> }).log);
        return { ...(encoded as Status), log: log.view() };
      };
    },
  };
}

function changeOf<E extends LogEntry>(log: LogView<E>, before: LogView<E> | undefined): LogChange<E> {
  const { baseIndex, baseTerm, lastIndex } = log;
  const from =
    before === undefined || baseIndex < before.baseIndex ? baseIndex + 1 : log.firstChangeSince(before);
  const entries = Array.from({ length: lastIndex - from + 1 }, (_, at) => log.entryAt(from + at)!);
  return { baseIndex, baseTerm, from, entries };
}

function apply<E extends LogEntry>(log: Log<E>, { baseIndex, baseTerm, from, entries }: LogChange<E>): void {
  if (baseIndex !== log.baseIndex || baseTerm !== log.baseTerm) {
    const kept = log.view().entries.filter(({ index }) => index > baseIndex && index < from);
    log.reset(baseIndex, baseTerm);
    log.append(kept);
  }
  log.truncateFrom(from);
  log.append(entries);
}
