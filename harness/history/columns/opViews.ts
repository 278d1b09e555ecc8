/**
 * Events as objects that hold only their position, and read each field from the columns on demand. Visiting millions of
 * them parses no value that is not read. The fields are accessors, so a spread does not copy them.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Json } from '../../base/json.ts';
import type { AssumedRefusal, Op, OpList, OpType, Process, Refusal } from '../../contract/event.ts';
import { opTypes, type Events } from './events.ts';
import { noName, type Names } from './interner.ts';

interface Source {
  readonly events: Events;
  readonly timeOf: (index: number) => number;
}

/** Every access creates a new object. `timeOf` replaces the recorded times. */
export function opViewsOf(events: Events, timeOf: (index: number) => number): OpList {
  const { length } = events;
  const source = { events, timeOf };
  return {
    length,
    at: (index) =>
      index >= length || index < -length
        ? undefined
        : (new EventAt(source, index < 0 ? length + index : index) as Op),
    *[Symbol.iterator]() {
      for (let index = 0; index < length; index++) yield new EventAt(source, index) as Op;
    },
  };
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
    const { processes, process } = this.source.events;
    return processes.processOf(process[this.index] ?? 0);
  }

  get processName(): string | undefined {
    const { clientNames, process } = this.source.events;
    return clientNames?.get(process[this.index] ?? 0);
  }

  get type(): OpType {
    return opTypes[this.source.events.type[this.index] ?? 0] ?? 'info';
  }

  get f(): string {
    const { fNames, f } = this.source.events;
    return fNames.get(f[this.index] ?? 0);
  }

  get key(): string | undefined {
    const { keyNames, key } = this.source.events;
    return nameOf(keyNames, key[this.index]);
  }

  get value(): Json {
    const { values, value } = this.source.events;
    return values.get(value[this.index] ?? 0);
  }

  get error(): string | undefined {
    return this.source.events.errors.of(this.index);
  }

  get refusal(): Refusal | undefined {
    return this.source.events.refusals?.get(this.index);
  }

  get assumed(): AssumedRefusal | undefined {
    return this.source.events.assumed?.get(this.index);
  }

  get node(): NodeId | undefined {
    const { nodeNames, node } = this.source.events;
    return nameOf(nodeNames, node[this.index]) as NodeId | undefined;
  }
}

function nameOf(names: Names, id: number = noName): string | undefined {
  return id === noName ? undefined : names.get(id);
}
