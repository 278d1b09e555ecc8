/**
 * Leader election, observed through `{leader, term}` responses. Each term has one leader, fixed by the first response
 * that names it.
 */
import { isObject, type Json } from '../../nodes/kernel/wire.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';

/** A leader and term reported to a client. */
export interface Sighting {
  readonly leader: Json;
  readonly term: Json;
}

/** Parses a response. Returns undefined if it lacks a leader or a term, in which case it constrains nothing. */
export function sightingOf(answer: Json): Sighting | undefined {
  if (!isObject(answer)) return undefined;
  const { leader = null, term = null } = answer;
  return leader === null || term === null ? undefined : { leader, term };
}

/** Maps each term's name to its leader's name. */
export type LeaderState = ReadonlyMap<string, string>;

function step(state: LeaderState, { f }: Input, output: Output): LeaderState | 'inconsistent' {
  if (f !== 'leader') throw new TypeError(`leader has no operation '${f}'`);
  const sighting = output === 'unknown' ? undefined : sightingOf(output.value);
  if (!sighting) return state;
  const term = nameOfValue(sighting.term);
  const name = nameOfValue(sighting.leader);
  const known = state.get(term);
  if (known === undefined) return new Map([...state, [term, name]]);
  return known === name ? state : 'inconsistent';
}

export const leader: SequentialSpec<LeaderState> = {
  name: 'leader',
  meaning: 'leader election: at most one leader per term',
  operations: [
    { f: 'leader', invoked: 'null', answered: '{"leader": ID, "term": N}; ID is null if unknown' },
  ],
  init: () => new Map(),
  startsEmpty: true,
  step,
  nameOf: (state) =>
    [...state]
      .sort()
      .map(([term, name]) => `${name} in term ${term}`)
      .join(', '),
  byKey: true,
  observers: [],
  describe: describeOperation,
};
