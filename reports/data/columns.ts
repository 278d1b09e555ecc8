/**
 * Presents a columnar history as the objects that panels read. Each operation holds only its position, and finds its
 * fields on demand: with their values parsed, a million transactions would take gigabytes. The fields are accessors,
 * so a spread does not copy them.
 */
import type { Op, Operation, OpList } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { CheckOutcome } from '../../harness/verdict/runChecks.ts';
import { outcomeOf, type OperationEnding } from './describe.ts';
import { nemesisDataOf, type HistoryView, type HistoryData, type TimedOperation } from './view.ts';

type History = CheckOutcome['history'];
type Describe = (operation: Operation) => string;

interface Source {
  readonly columns: History['operations'];
  readonly events: OpList;
  readonly endNs: number;
  readonly describe: Describe | undefined;
}

/** The same data as `historyDataOf` gives, with these times. Takes about 50 bytes per operation. */
export function viewOfColumns(
  history: History,
  timeOf: (index: number) => number,
  describe?: Describe,
  language: Language = 'en',
): HistoryData & Pick<HistoryView, 'history'> {
  const events = history.opViews(timeOf);
  let endNs = 0;
  for (const { timeNs } of events) endNs = Math.max(endNs, timeNs);
  const source = { columns: history.operations, events, endNs, describe };
  const operations = Array.from(
    { length: source.columns.length },
    (_, row): TimedOperation => new OperationAt(source, row),
  );
  return { history: events, operations, ...nemesisDataOf(events, endNs, language), endNs, malformed: null };
}

/** One object serves as both the timed operation and its `operation`. */
class OperationAt {
  private readonly source: Source;
  private readonly row: number;

  constructor(source: Source, row: number) {
    this.source = source;
    this.row = row;
  }

  get operation(): Operation {
    return this as Operation;
  }

  get index(): number {
    return this.source.columns.start[this.row] ?? 0;
  }

  get invocation(): Op {
    return this.source.events.at(this.index) as Op;
  }

  get completion(): Op | undefined {
    const index = this.source.columns.completion[this.row] ?? -1;
    return index < 0 ? undefined : this.source.events.at(index);
  }

  get description(): string | undefined {
    return this.source.describe?.(this.operation);
  }

  get startNs(): number {
    return this.invocation.timeNs;
  }

  get endNs(): number {
    return Math.max(this.completion?.timeNs ?? this.source.endNs, this.startNs);
  }

  get outcome(): OperationEnding {
    return outcomeOf(this.operation);
  }
}
