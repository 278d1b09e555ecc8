/** The registry of data types. To add one, write a file like gSet.ts and list it here. */
import { boundedCounter, type BoundedCounterState } from './boundedCounter.ts';
import type { DataType } from './dataType.ts';
import { gCounter, type GCounterState } from './gCounter.ts';
import { gSet, type GSetState } from './gSet.ts';
import { lwwRegister, type LwwState } from './lwwRegister.ts';
import { mvRegister } from './mvRegister.ts';
import { orSet } from './orSet.ts';
import { pnCounter, type PnCounterState } from './pnCounter.ts';
import type { Dotted } from './dotted.ts';

export type AnyType = DataType<State>;

/** Erases the state type. Sound because a node stores a single data type, and validates states against its schema. */
function anyType<S extends State>(type: DataType<S>): AnyType {
  return type as unknown as AnyType;
}

export const dataTypes: readonly AnyType[] = [
  anyType(gCounter),
  anyType(pnCounter),
  anyType(gSet),
  anyType(orSet),
  anyType(lwwRegister),
  anyType(mvRegister),
  anyType(boundedCounter),
];

export function dataTypeNamed(name: string): AnyType {
  const type = dataTypes.find((candidate) => candidate.name === name);
  if (type === undefined) throw new RangeError(`unknown data type ${name}`);
  return type;
}

export type State = GCounterState | PnCounterState | BoundedCounterState | GSetState | LwwState | Dotted;
