/**
 * Specs in which only the output reveals an operation's effect: the element dequeued, the owner of a lock, or the
 * version of a write. Their reference specs enumerate all possible effects.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { History } from '../../../harness/history/columns/history.ts';
import { determinised } from '../../../harness/specs/index.ts';
import type { Input, Output } from '../../../harness/specs/spec.ts';
import type { Json } from '../../../harness/base/json.ts';
import { isLinearizable } from '../checkers/bruteForce.ts';
import { partitionsOf } from '../checkers/calls.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { behaviours, correctHistory, drawFrom, corrupted } from '../checkers/randomHistory.ts';
import { byText } from '../../../harness/base/byText.ts';

const same = (one: Json, other: Json): boolean => JSON.stringify(one) === JSON.stringify(other);

type Step = (state: Json, input: Input, output: Output) => readonly Json[];

const without = (list: readonly Json[], element: Json): readonly Json[] =>
  list.toSpliced(list.indexOf(element), 1);

/** The state is the waiting elements and those that may be redelivered. */
const queueOf =
  (mayRepeat: boolean): Step =>
  (state, { f, value }, output) => {
    const [waiting, again] = state as readonly [readonly Json[], readonly Json[]];
    const taken = (element: Json): Json => [
      without(waiting, element),
      mayRepeat ? [...again, element].sort(byText) : [],
    ];
    if (f === 'enqueue') return [[[...waiting, value].sort(byText), again]];
    if (output === 'unknown') return [state, ...waiting.map(taken)];
    if (output.value === null) return waiting.length === 0 ? [state] : [];
    if (waiting.includes(output.value)) return [taken(output.value)];
    return again.includes(output.value) ? [state] : [];
  };

const owners = ['c0', 'c1'];

/**
 * The state is the holder, its hold count and the last token. With an unknown output, the owner may be any client.
 */
const lockOf =
  (isReentrant: boolean): Step =>
  (state, { f }, output) => {
    const [by, held, last] = state as readonly [string | null, number, number];
    if (output !== 'unknown' && output.value === false) return f === 'release' || held > 0 ? [state] : [];
    const { client, fence = last } = (output === 'unknown' ? {} : output.value) as {
      client?: string;
      fence?: number;
    };
    return owners.flatMap((owner): Json[] => {
      if (client !== undefined && client !== owner) return [];
      if (f === 'release') return by !== owner ? [] : [[held === 1 ? null : by, held - 1, last]];
      if (held > 0 && (!isReentrant || by !== owner)) return [];
      const isNew = output === 'unknown' || (held > 0 ? fence >= last : fence > last);
      return isNew ? [[owner, held + 1, fence]] : [];
    });
  };

/** An upper bound on the versions in a history. */
const versionMax = 12;

const versions: Step = (state, { f, value }, output) => {
  const [version, held] = state as readonly [number, Json];
  const answer = output === 'unknown' ? null : output.value;
  if (f === 'read') {
    const [seen = null, shown = null] = (answer ?? []) as readonly Json[];
    return output === 'unknown' || (held === shown && (seen === null || seen === version)) ? [state] : [];
  }
  const [from, to] = f === 'cas' ? (value as readonly [Json, Json]) : [held, value];
  if (answer === false) return held === from ? [] : [state];
  if (held !== from) return [];
  const given = (answer as { version?: number } | null)?.version;
  return Array.from({ length: versionMax }, (_, at) => at)
    .filter((next) => next > version && (given === undefined || given === next))
    .map((next) => [next, to]);
};

/** Candidate offsets, which extend below and above all reported ones. */
const places = Array.from({ length: 24 }, (_, at) => at - 7);

const logs: Step = (state, { f, value }, output) => {
  const [messages, committed] = state as readonly [readonly (readonly [number, Json])[], Json];
  const answer = output === 'unknown' ? undefined : output.value;
  const last = messages.at(-1)?.[0] ?? -Infinity;
  if (f === 'send')
    return places
      .filter((offset) => offset > last && offset === (answer ?? offset))
      .map((offset) => [[...messages, [offset, value]], committed]);
  if (f === 'commit') return [[messages, value]];
  if (answer === undefined) return [state];
  if (f === 'committed') return ((answer ?? 0) as number) >= ((committed ?? -1) as number) ? [state] : [];
  const page = answer as readonly Json[];
  const rest = messages.filter(([offset]) => offset >= (value as number));
  const isShown = page.length === 0 ? rest.length === 0 : same(page, rest.slice(0, page.length));
  return isShown ? [state] : [];
};

const twins = new Map<string, { readonly init: Json; readonly step: Step }>([
  ['unordered-queue', { init: [[], []], step: queueOf(false) }],
  ['at-least-once-queue', { init: [[], []], step: queueOf(true) }],
  ['owner-lock', { init: [null, 0, 0], step: lockOf(false) }],
  ['reentrant-lock', { init: [null, 0, 0], step: lockOf(true) }],
  ['log', { init: [[], null], step: logs }],
  ['versioned-register', { init: [-1, null], step: versions }],
]);

describe('operations with an unknown output', () => {
  const tapes = fc.array(fc.nat(0xffff), { minLength: 40, maxLength: 60 });
  for (const behaviour of behaviours.filter(({ tells }) => tells)) {
    const { spec } = behaviour;
    const twin = twins.get(spec.name);
    it(`${spec.name} has a reference spec`, () => assert(twin));
    if (!twin) continue;
    const every = determinised<Json>({ name: spec.name, init: () => [twin.init], step: twin.step });
    agreesOn(
      `may have had any of their possible effects (${spec.name})`,
      tapes,
      (tape) => {
        const draw = drawFrom(tape);
        const shape = { operations: 7, processes: 3, keys: 1, crashOneIn: 3, failOneIn: 0 };
        const history = History.of(corrupted(correctHistory(behaviour, draw, shape), draw, draw(3)));
        const calls = partitionsOf(history, spec)[0]?.calls ?? [];
        assert.equal(isLinearizable(spec, calls), isLinearizable(every, calls));
      },
      500,
    );
  }
});
