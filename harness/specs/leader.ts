/**
 * Leader election, observed through `{leader, term}` responses. Each term has one leader, fixed by the first response
 * that names it.
 */
import { isObject, type Json } from '../base/json.ts';
import { describeOperation, nameOfValue } from './describe.ts';
import type { Input, Output, SequentialSpec } from './spec.ts';
import { byText } from '../base/byText.ts';

/** A leader and term reported to a client. */
export interface LeaderObservation {
  readonly leader: Json;
  readonly term: Json;
}

/** Parses a response. Returns undefined if it lacks a leader or a term, in which case it constrains nothing. */
export function observationOf(response: Json): LeaderObservation | undefined {
  if (!isObject(response)) return undefined;
  const { leader = null, term = null } = response;
  return leader === null || term === null ? undefined : { leader, term };
}

/** Maps each term's name to its leader's name. */
export type LeaderState = ReadonlyMap<string, string>;

function step(state: LeaderState, { f }: Input, output: Output): LeaderState | 'inconsistent' {
  if (f !== 'leader') throw new TypeError(`leader has no operation '${f}'`);
  const observation = output === 'unknown' ? undefined : observationOf(output.value);
  if (!observation) return state;
  const term = nameOfValue(observation.term);
  const name = nameOfValue(observation.leader);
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
      .sort(byText)
      .map(([term, name]) => `${name} in term ${term}`)
      .join(', '),
  byKey: true,
  observers: [],
  describe: describeOperation,
};
