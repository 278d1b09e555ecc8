/**
 * Generates small, highly concurrent object histories. They use few values, so outputs often conflict, and include
 * failed and open operations and node names. Half of them end with rounds of final reads at every node.
 */
import * as fc from 'fast-check';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { NodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { drawFrom, type Draw } from '../randomHistory.ts';

/** Generators for the inputs and outputs of an object. */
export interface Menu {
  readonly spec: SequentialSpec;
  ask(draw: Draw): readonly [f: string, value: Json];
  /** A well-formed output, which is usually incorrect. */
  answer(f: string, value: Json, draw: Draw): Json;
  /** The input of the final reads. Without it, there are none. */
  readonly final?: readonly [f: string, value: Json];
}

function named(name: string): SequentialSpec {
  const spec = specNamed(name);
  if (!spec) throw new Error(`no spec ${name}`);
  return spec;
}

const pick = <T>(draw: Draw, ...items: readonly T[]): T => items[draw(items.length)] as T;
const subset = (draw: Draw, elements: readonly Json[]): Json => elements.filter(() => draw(3) > 0);
const readNull = ['read', null] as const;

const counterInput = (draw: Draw): readonly [string, Json] =>
  pick<readonly [string, Json]>(draw, readNull, ['add', 1], ['add', 2], ['add', -1]);

export const menus: readonly Menu[] = [
  {
    spec: named('register'),
    ask: (draw) => pick<readonly [string, Json]>(draw, readNull, ['write', draw(3)]),
    answer: (f, value, draw) => (f === 'read' ? pick<Json>(draw, null, 0, 1, 2) : value),
    final: readNull,
  },
  {
    spec: named('cas-register'),
    ask: (draw) =>
      pick<readonly [string, Json]>(
        draw,
        readNull,
        ['write', draw(2)],
        ['cas', [pick<Json>(draw, null, 0, 1), draw(3)]],
      ),
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, null, 0, 1, 2) : f === 'cas' ? pick<Json>(draw, value, false) : value,
    final: readNull,
  },
  {
    spec: named('kv'),
    ask: (draw) =>
      pick<readonly [string, Json]>(draw, ['get', null], ['put', pick(draw, 'a', 'b', '')], ['delete', null]),
    answer: (f, value, draw) => (f === 'get' ? pick<Json>(draw, null, '', 'a', 'b') : value),
    final: ['get', null],
  },
  {
    spec: named('append'),
    ask: (draw) => pick<readonly [string, Json]>(draw, readNull, ['append', draw(3)]),
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, null, [], [0], [1], [0, 1], [1, 0], [0, 0], [2, 0]) : value,
    final: readNull,
  },
  {
    spec: named('set'),
    ask: (draw) =>
      pick<readonly [string, Json]>(
        draw,
        readNull,
        ['add', draw(3)],
        ['add', draw(3)],
        ['remove', draw(2)],
        ['contains', draw(3)],
      ),
    answer: (f, value, draw) =>
      f === 'read'
        ? pick<Json>(draw, subset(draw, [0, 1, 2]), subset(draw, [0, 1]), null, [1, 1])
        : f === 'contains'
          ? draw(2) === 1
          : value,
    final: readNull,
  },
  {
    spec: named('counter'),
    ask: counterInput,
    answer: (f, value, draw) => (f === 'read' ? pick<Json>(draw, null, 0, 1, 2, 3, -1) : value),
    final: readNull,
  },
  {
    spec: named('bounded-counter'),
    ask: counterInput,
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, null, 0, 1, 2, -1) : value === -1 && draw(3) === 0 ? false : value,
    final: readNull,
  },
  {
    spec: named('queue'),
    ask: (draw) => pick<readonly [string, Json]>(draw, ['enqueue', draw(3)], ['dequeue', null]),
    answer: (f, value, draw) => (f === 'dequeue' ? pick<Json>(draw, null, 0, 1, 2) : value),
    final: ['dequeue', null],
  },
  {
    spec: named('lock'),
    ask: (draw) => [pick(draw, 'acquire', 'acquire', 'release'), pick<Json>(draw, null, 'a', 'b')],
    answer: (_f, value, draw) => (draw(4) === 0 ? false : value),
  },
  {
    spec: named('fenced-lock'),
    ask: (draw) => [pick(draw, 'acquire', 'acquire', 'release'), null],
    answer: (f, _value, draw) =>
      f === 'acquire' ? pick<Json>(draw, draw(5), { token: draw(4) }, false) : null,
  },
  {
    spec: named('bank'),
    ask: (draw) =>
      pick<readonly [string, Json]>(
        draw,
        readNull,
        ['open', { a: 1, b: 0 }],
        ['transfer', { from: 'a', to: 'b', amount: 1 }],
      ),
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, {}, { a: 1, b: 0 }, { a: 0, b: 1 }, { a: -1, b: 2 }) : value,
    final: readNull,
  },
  {
    spec: named('overdraft-bank'),
    ask: (draw) =>
      pick<readonly [string, Json]>(draw, readNull, ['transfer', { from: 'a', to: 'b', amount: 1 }]),
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, {}, { a: 0, b: 0 }, { a: -1, b: 1 }, { a: -1, b: 0 }) : value,
    final: readNull,
  },
  {
    spec: named('versioned-register'),
    ask: (draw) => pick<readonly [string, Json]>(draw, readNull, ['write', draw(2)]),
    answer: (f, value, draw) =>
      f === 'read' ? [draw(3), pick<Json>(draw, null, 0, 1)] : pick<Json>(draw, { version: draw(4) }, value),
    final: readNull,
  },
  {
    spec: named('owner-lock'),
    ask: (draw) => [pick(draw, 'acquire', 'acquire', 'release'), null],
    answer: (_f, _value, draw) =>
      draw(4) === 0 ? false : { client: pick(draw, 'a', 'b'), fence: pick(draw, 0, 0, 1, 2, 3) },
  },
  {
    spec: named('reentrant-lock'),
    ask: (draw) => [pick(draw, 'acquire', 'acquire', 'release'), null],
    answer: (_f, _value, draw) => (draw(4) === 0 ? false : { client: pick(draw, 'a', 'b') }),
  },
  ...['unordered-queue', 'at-least-once-queue'].map((name) => ({
    spec: named(name),
    ask: (draw: Draw) => pick<readonly [string, Json]>(draw, ['enqueue', draw(3)], ['dequeue', null]),
    answer: (f: string, value: Json, draw: Draw) =>
      f === 'dequeue' ? pick<Json>(draw, null, 0, 1, 2) : value,
    final: ['dequeue', null] as const,
  })),
  {
    spec: named('write-order'),
    ask: (draw) => pick<readonly [string, Json]>(draw, readNull, ['write', draw(3)]),
    answer: (f, value, draw) => (f === 'read' ? subset(draw, [0, 1, 2]) : value),
    final: readNull,
  },
  {
    spec: named('inventory'),
    ask: (draw: Draw): readonly [string, Json] => {
      const lot = { producto_id: draw(2), region: 'sur' };
      return pick<readonly [string, Json]>(
        draw,
        ['read', lot],
        ['restock', { ...lot, cantidad: 2 }],
        ['sell', lot],
      );
    },
    answer: (f, value, draw) =>
      f === 'read' ? pick<Json>(draw, 0, 1, 2) : f === 'sell' && draw(3) === 0 ? false : value,
    final: ['read', { producto_id: 0, region: 'sur' }],
  },
  {
    spec: named('log'),
    ask: (draw) =>
      pick<readonly [string, Json]>(
        draw,
        ['send', draw(3)],
        ['send', draw(3)],
        ['poll', draw(2)],
        ['poll', pick<Json>(draw, 0, 0, null)],
        [pick(draw, 'commit', 'committed'), draw(3)],
      ),
    answer: (f, value, draw) => {
      if (f === 'send' || f === 'committed') return pick<Json>(draw, 0, 1, 2, value, null);
      const offset = draw(2);
      const page = [0, 1, 2].slice(offset, offset + draw(3)).map((at) => [at, draw(5) === 0 ? draw(3) : at]);
      return f === 'poll' ? page : value;
    },
    final: ['poll', 0],
  },
  {
    spec: named('unique-ids'),
    ask: () => ['generate', null],
    answer: (_f, _value, draw) => draw(8),
  },
  {
    spec: named('leader'),
    ask: () => ['leader', null],
    answer: (_f, _value, draw) => ({ leader: pick<Json>(draw, 'n1', 'n2', null), term: draw(3) }),
  },
];

export function menuOf(name: string): Menu {
  const menu = menus.find(({ spec }) => spec.name === name);
  if (!menu) throw new Error(`no menu ${name}`);
  return menu;
}

const processes = 3;

/** A history of at most `operations` operations and three rounds of final reads, determined by the tape. */
export function historyOf(menu: Menu, tape: readonly number[], operations = 7, keys = 1): Op[] {
  const draw = drawFrom(tape);
  const nodes = draw(4);
  const wanted = 1 + draw(operations);
  const open = new Map<number, readonly [string, Json, string]>();
  const lanes = Array.from({ length: processes }, (_, process) => process);
  const history: Op[] = [];
  const record = (
    process: number,
    type: Op['type'],
    [f, , key]: readonly [string, Json, string],
    value: Json,
    node: number,
  ): void => {
    history.push({
      index: history.length,
      timeNs: 1e6 * history.length,
      process,
      type,
      f,
      ...(keys === 0 ? {} : { key }),
      value,
      ...(nodes === 0 ? {} : { node: `n${node % nodes}` as NodeId }),
    });
  };
  const complete = (lane: number): void => {
    const process = lanes[lane] ?? 0;
    const request = open.get(process);
    if (!request) return;
    open.delete(process);
    const outcome = draw(8);
    // Most processes stay at one node.
    const node = draw(4) === 0 ? draw(3) : lane;
    if (outcome === 0) record(process, 'fail', request, request[1], node);
    else if (outcome > 1) record(process, 'ok', request, menu.answer(request[0], request[1], draw), node);
    else {
      if (draw(2) === 1) record(process, 'info', request, request[1], node);
      lanes[lane] = process + 10;
    }
  };
  for (let invoked = 0; invoked < wanted;) {
    const lane = draw(processes);
    if (open.has(lanes[lane] ?? 0)) {
      complete(lane);
      continue;
    }
    const request = [...menu.ask(draw), `k${draw(Math.max(1, keys))}`] as const;
    open.set(lanes[lane] ?? 0, request);
    record(lanes[lane] ?? 0, 'invoke', request, request[1], lane);
    invoked++;
  }
  for (const lane of lanes.keys()) complete(lane);
  if (menu.final && draw(2) === 1) finish(menu, draw, record);
  return history;
}

/** Adds rounds of reads in which each node usually repeats its response. Sometimes one node fails them all. */
function finish(
  menu: Menu,
  draw: Draw,
  record: (
    process: number,
    type: Op['type'],
    request: readonly [string, Json, string],
    value: Json,
    node: number,
  ) => void,
): void {
  const [f, value] = menu.final ?? ['read', null];
  const request = [f, value, 'k0'] as const;
  const common = menu.answer(f, value, draw);
  const typical = [0, 1, 2].map(() => (draw(3) === 0 ? menu.answer(f, value, draw) : common));
  const rounds = 1 + draw(3);
  const silent = draw(5) === 0 ? draw(3) : undefined;
  for (let round = 0; round < rounds; round++)
    for (const node of [0, 1, 2]) {
      const answer = draw(6) === 0 ? menu.answer(f, value, draw) : (typical[node] ?? null);
      record(100 + node, 'invoke', request, value, node);
      record(100 + node, node === silent ? 'fail' : 'ok', request, answer, node);
    }
}

export const tapes = fc.array(fc.nat(0xffff), { minLength: 30, maxLength: 70 });

/** The columns of a random history. */
export function columnsOf(menu: Menu, tape: readonly number[], operations = 7, keys = 1): History {
  return History.of(historyOf(menu, tape, operations, keys));
}
