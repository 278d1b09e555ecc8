/** What reading, writing and removing mean in each workload that a person can drive. */
import type { Json } from '../../base/json.ts';
import type { Service } from '../../contract/action.ts';
import type { Op } from '../../contract/event.ts';
import type { Invocation } from '../../generator/generator.ts';
import type { RequestMove } from './session.ts';

interface RequestContext {
  readonly key: string;
  /** A value that has not been written yet. */
  readonly fresh: number;
  /** The events of the person's earlier requests for this key. */
  readonly earlier: readonly Op[];
  readonly service: Service;
}

/** Returns null if the request is not possible now. */
type Request = (context: RequestContext) => Pick<Invocation, 'f' | 'value'> | null;

interface Requests extends Partial<Record<RequestMove['kind'], Request>> {
  readonly name: string;
  /** The workload's name for the only object of an API that has no keys. */
  readonly onlyKey?: (service: Service) => string | null;
}

const read: Request = () => ({ f: 'read', value: null });

/** Small enough to sell out by hand. */
const stock = 3;

export const sessionWorkloads: readonly Requests[] = [
  { name: 'register', read, write: ({ fresh }) => ({ f: 'write', value: fresh }) },
  { name: 'append', read, write: ({ fresh }) => ({ f: 'append', value: fresh }) },
  {
    name: 'counter',
    onlyKey: (service) => (service.hasKeys('increment') ? null : 'counter'),
    read,
    write: () => ({ f: 'add', value: 1 }),
    remove: ({ service }) => (service.onlyGrows === true ? null : { f: 'add', value: -1 }),
  },
  {
    name: 'set',
    read,
    write: ({ fresh }) => ({ f: 'add', value: fresh }),
    // As in the workload, an element is removed at most once, and only after its addition was acknowledged.
    remove({ earlier, service }) {
      const removed = new Set(earlier.filter(({ f }) => f === 'remove').map(({ value }) => value));
      const added = earlier.findLast(
        ({ type, f, value }) => type === 'ok' && f === 'add' && !removed.has(value),
      );
      return added && service.supports('remove') ? { f: 'remove', value: added.value } : null;
    },
  },
  // As in the workload, a product is stocked once, before anything else.
  {
    name: 'inventory',
    read: ({ key, earlier }) => (isStocked(earlier) ? { f: 'read', value: { producto_id: key } } : null),
    write: ({ key, earlier }) =>
      !isStocked(earlier) && earlier.at(-1)?.type !== 'invoke'
        ? { f: 'restock', value: lot(key, stock) }
        : null,
    remove: ({ key, earlier }) => (isStocked(earlier) ? { f: 'sell', value: lot(key, 1) } : null),
  },
];

function isStocked(earlier: readonly Op[]): boolean {
  return earlier.some(({ type }) => type === 'ok' || type === 'info');
}

function lot(product: string, units: number): Json {
  return { producto_id: product, cantidad: units, region: 'EU-WEST' };
}
