/**
 * Presents a columnar history as the objects that panels read. Each object holds only its position, and reads its
 * fields from the columns on demand: with their values parsed, a million transactions would take gigabytes. The fields
 * are accessors, so a spread does not copy them.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { Op, Operation, OpType, Process } from '../../harness/contract/event.ts';
import { opTypes } from '../../harness/history/columns/events.ts';
import type { History } from '../../harness/history/columns/history.ts';
import { noName, type Names } from '../../harness/history/columns/interner.ts';
import { noEvent } from '../../harness/history/columns/operations.ts';
import { outcomeOf, type OperationEnding } from './describe.ts';
import { nemesisDataOf, type HistoryView, type HistoryData, type TimedOperation } from './view.ts';

type Describe = (operation: Operation) => string;

interface Source {
  readonly history: History;
  readonly timeOf: (index: number) => number;
}

interface PairedSource {
  readonly columns: History['operations'];
  readonly events: readonly Op[];
  readonly endNs: number;
  readonly describe: Describe | undefined;
}

/** The same data as `historyDataOf` gives, with these times. Takes about 50 bytes per event and per operation. */
export function viewOfColumns(
  history: History,
  timeOf: (index: number) => number,
  describe?: Describe,
): HistoryData & Pick<HistoryView, 'history'> {
  const source = { history, timeOf };
  const events = Array.from({ length: history.length }, (_, index) => new EventAt(source, index) as Op);
  const endNs = events.reduce((latest, { timeNs }) => Math.max(latest, timeNs), 0);
  const paired = { columns: history.operations, events, endNs, describe };
  const operations = Array.from(
    { length: paired.columns.length },
    (_, row): TimedOperation => new OperationAt(paired, row),
  );
  return { history: events, operations, ...nemesisDataOf(events, endNs), endNs, malformed: null };
}

class EventAt {
  private readonly source: Source;
  readonly index: number;

  constructor(source: Source, index: number) {
    this.source = source;
    this.index = index;
  }

  get timeNs(): number {
    return this.source.timeOf(this.index);
  }

  get process(): Process {
    const { processes, process } = this.source.history.events;
    return processes.processOf(process[this.index] ?? 0);
  }

  get processName(): string | undefined {
    const { clientNames, process } = this.source.history.events;
    return clientNames?.get(process[this.index] ?? 0);
  }

  get type(): OpType {
    return opTypes[this.source.history.events.type[this.index] ?? 0] ?? 'info';
  }

  get f(): string {
    const { fNames, f } = this.source.history.events;
    return fNames.get(f[this.index] ?? 0);
  }

  get key(): string | undefined {
    const { keyNames, key } = this.source.history.events;
    return nameOf(keyNames, key[this.index]);
  }

  get value(): Json {
    const { values, value } = this.source.history.events;
    return values.get(value[this.index] ?? 0);
  }

  get error(): string | undefined {
    return this.source.history.events.errors.of(this.index);
  }

  get node(): NodeId | undefined {
    const { nodeNames, node } = this.source.history.events;
    return nameOf(nodeNames, node[this.index]) as NodeId | undefined;
  }
}

function nameOf(names: Names, id: number = noName): string | undefined {
  return id === noName ? undefined : names.get(id);
}

/** One object serves as both the timed operation and its `operation`. */
class OperationAt {
  private readonly source: PairedSource;
  private readonly row: number;

  constructor(source: PairedSource, row: number) {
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
    return this.source.events[this.index] as Op;
  }

  get completion(): Op | undefined {
    const index = this.source.columns.completion[this.row] ?? noEvent;
    return index === noEvent ? undefined : this.source.events[index];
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
