/**
 * Compares the responses of replicas. Sets and siblings are unordered, and all spellings of an absent value are
 * equal.
 */
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../base/json.ts';
import { nameOfValue } from '../../specs/describe.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { asList } from './responses.ts';
import { siblingsIn } from './siblings.ts';

/** Canonical names for responses: equivalent responses have the same name. */
export class ResponseNames {
  private readonly history: History;
  /** Null if responses are equivalent only when they are equal. */
  private readonly spec: SequentialSpec | null;
  private readonly names = new Map<number, string>();

  constructor(history: History, spec: SequentialSpec | null) {
    this.history = history;
    this.spec = spec;
  }

  /** The response of a row of `history.operations`. */
  response(row: number): Json {
    return this.history.events.values.get(this.history.operations.output[row] ?? 0);
  }

  /** The canonical name of a row's response. */
  of(row: number): string {
    const id = this.history.operations.output[row] ?? 0;
    const known = this.names.get(id);
    if (known !== undefined) return known;
    const name = this.nameOf(this.history.events.values.get(id));
    this.names.set(id, name);
    return name;
  }

  /** The canonical name of a response. */
  nameOf(response: Json): string {
    return nameOfResponse(this.spec, response);
  }
}

/** The canonical name of a response. Without a spec, responses are equivalent only when they are equal. */
export function nameOfResponse(spec: SequentialSpec | null, response: Json): string {
  if (spec === null) return nameOfValue(response);
  const siblings = siblingsIn(response);
  if (siblings) return `siblings ${siblings.map(nameOfValue).sort().join()}`;
  const elements = spec.name === 'set' || spec.name === 'write-order' ? asList(response) : undefined;
  if (elements) return [...new Set(elements.map(nameOfValue))].sort().join();
  return nameByState(spec, response) ?? nameOfValue(response);
}

/** If a read returns the whole state, the name of that state. This equates null with 0, or with the empty list. */
function nameByState(spec: SequentialSpec, response: Json): string | undefined {
  if (!wholeStateSpecs.includes(spec.name)) return undefined;
  try {
    return `state ${spec.nameOf(spec.init(response))}`;
  } catch {
    return undefined;
  }
}

/** The specs whose `init` accepts the result of a read. */
const wholeStateSpecs = [
  'register',
  'cas-register',
  'kv',
  'append',
  'counter',
  'bounded-counter',
  'summing-counter',
  'bank',
  'overdraft-bank',
  'inventory',
];

/** The ids of the siblings in a value, or its own id if it has none. */
export function siblingIds({ events: { values } }: History, value: number): readonly number[] {
  return siblingsIn(values.get(value))?.map((sibling) => values.idOf(sibling)) ?? [value];
}
