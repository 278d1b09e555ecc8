/**
 * An inventory of products that are restocked and sold. A sale that exceeds the stock returns false. Each product has
 * one stock for all regions; the region only records where a request was made.
 */
import type { Json } from '../base/json.ts';
import { mayBeLess, plus, sameAmount } from './amounts.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import { type Input, type Output, type SequentialSpec, isRejection } from './spec.ts';

/** The units in stock of each product. */
export type InventoryState = ReadonlyMap<string, number>;

/** A quantity of one product. */
export interface Lot {
  /** The product's name, or an empty string if the key identifies the product. */
  readonly product: string;
  readonly units: number;
}

/**
 * Parses an operation's argument: either a number of units, or `{producto_id, cantidad, region}`. All fields are
 * optional, and the default is one unit of the product that the key identifies. Returns undefined for anything else.
 */
export function lotOf(value: Json): Lot | undefined {
  if (value === null) return { product: '', units: 1 };
  if (typeof value === 'number') return { product: '', units: value };
  if (typeof value !== 'object' || Array.isArray(value)) return undefined;
  const { producto_id = null, cantidad = 1 } = value as Readonly<Record<string, Json>>;
  if (typeof cantidad !== 'number') return undefined;
  return { product: producto_id === null ? '' : nameOfValue(producto_id), units: cantidad };
}

/** The units that a read returned, as a number or in the field `cantidad`. Undefined for anything else. */
export function unitsRead(response: Json): number | undefined {
  if (response === null) return 0;
  if (typeof response === 'object' && !('cantidad' in response)) return undefined;
  return typeof response === 'boolean' || typeof response === 'string' ? undefined : lotOf(response)?.units;
}

function required<T>(found: T | undefined, value: Json): T {
  if (found === undefined)
    throw new TypeError(
      `an inventory quantity must be a number, or an object with the number in "cantidad", not ${JSON.stringify(value)}`,
    );
  return found;
}

const withUnits = (state: InventoryState, product: string, units: number): InventoryState =>
  new Map(state).set(product, units);

function step(state: InventoryState, { f, value }: Input, output: Output): InventoryState | 'inconsistent' {
  const { product, units } = required(lotOf(value), value);
  const left = state.get(product) ?? 0;
  switch (f) {
    case 'restock':
      return withUnits(state, product, plus(left, units));
    case 'sell':
      if (isRejection(output)) return mayBeLess(left, units) ? state : 'inconsistent';
      return left < units ? 'inconsistent' : withUnits(state, product, plus(left, -units));
    case 'read':
      return output === 'unknown' || sameAmount(required(unitsRead(output.value), output.value), left)
        ? state
        : 'inconsistent';
    default:
      throw new TypeError(`an inventory has no operation '${f}'`);
  }
}

/** `initial` is a list of `{producto_id, cantidad, region}`, or a number of units if keys identify the products. */
function init(initial: Json = null): InventoryState {
  if (initial === null) return new Map();
  const lots = (Array.isArray(initial) ? (initial as readonly Json[]) : [initial]).map((value) =>
    required(lotOf(value), value),
  );
  return lots.reduce<InventoryState>(
    (state, { product, units }) => withUnits(state, product, plus(state.get(product) ?? 0, units)),
    new Map(),
  );
}

const lot = `{"producto_id": ID, "cantidad": UNITS, "region": NAME}, or just UNITS if the operation's key is the product`;

export const inventory: SequentialSpec<InventoryState> = {
  name: 'inventory',
  meaning: 'product stock shared by several regions; overselling is an error',
  operations: [
    { f: 'restock', invoked: lot, answered: 'anything' },
    { f: 'sell', invoked: lot, answered: 'false if stock is insufficient; any other value means success' },
    {
      f: 'read',
      invoked: '{"producto_id": ID}, or null',
      answered: 'the units left, as a number or as {"cantidad": N}',
    },
  ],
  init: (initial = null) => init(initial),
  step,
  nameOf: (state) =>
    [...state]
      .filter(([, units]) => units !== 0)
      .map(([product, units]) => (product === '' ? `${units} in stock` : `${units} of ${product}`))
      .sort()
      .join(', ') || 'nothing in stock',
  byKey: true,
  observers: ['read'],
  describe: describeOperation,
};
