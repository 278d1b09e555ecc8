/**
 * Reads a session from untrusted JSON, and copies only the fields that it knows. The planner then validates the names of models,
 * options and bugs. Ajv cannot do this job, because the playground's content security policy forbids generated code.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { UsageError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Scenario } from '../trials/scenario.ts';
import {
  linkMoveKinds,
  messageMoveKinds,
  nodeMoveKinds,
  requestKinds,
  runMoveKinds,
  sessionKeys,
  sessionLimits,
  type Move,
  type Session,
  type Setup,
} from './session.ts';

type Field = Json | undefined;

const listLengthMax = 20;

/** Throws UsageError. */
export function parseSession(json: unknown): Session {
  const fields = fieldsOf(json);
  const endUs = integer('the end, in µs,', fields['endUs'], 0, sessionLimits.timeUs);
  let atUs = 0;
  const moves = list('the moves', fields['moves'], sessionLimits.moves).map((move, at) => {
    atUs = integer(`the time of move ${at + 1}`, fieldsOf(move)['atUs'], atUs, endUs);
    return { atUs, ...parseMove(move, `move ${at + 1}`) };
  });
  return { setup: parseSetup(fields['setup']), moves, endUs };
}

/** The session in a scenario file. Throws UsageError. */
export function sessionIn(options: object, { seed, nodes, script, timeLimitMs }: Scenario): Session {
  const moves = script.kind === 'session' ? script.steps : [];
  return parseSession({ setup: { ...options, seed, nodes }, moves, endUs: Math.round(timeLimitMs * 1000) });
}

function parseSetup(json: Field): Setup {
  const { model, nodes, set, seed, bug, workload, guarantee } = fieldsOf(json);
  return {
    model: word('the model', model),
    nodes: integer('the number of nodes', nodes, 1, sessionLimits.nodes),
    set: list('the options', set, listLengthMax).map((pair) => word('an option', pair)),
    seed: integer(message('session-seed'), seed, 0, 999_999_999),
    ...(bug !== undefined && { bug: word('the bug', bug) }),
    ...(workload !== undefined && { workload: word('the workload', workload) }),
    ...(guarantee !== undefined && { guarantee: word('the guarantee', guarantee) }),
  };
}

function parseMove(json: Json, name: string): Move {
  const { kind, node, key, between, message: id } = fieldsOf(json);
  const nodeOf = (value: Field): NodeId => word(`a node of ${name}`, value) as NodeId;
  if (isOneOf(requestKinds, kind)) {
    if (!isOneOf(sessionKeys, key))
      throw new UsageError(`the key of ${name} must be ${sessionKeys.join(' or ')}`);
    return { kind, node: nodeOf(node), key };
  }
  if (isOneOf(linkMoveKinds, kind)) {
    const [one, other] = list(`the groups of ${name}`, between, 2);
    const groupOf = (value: Field): NodeId[] => list(`a group of ${name}`, value, listLengthMax).map(nodeOf);
    return { kind, between: [groupOf(one), groupOf(other)] };
  }
  if (isOneOf(messageMoveKinds, kind))
    return { kind, message: integer(`the message of ${name}`, id, 1, sessionLimits.events) };
  if (isOneOf(nodeMoveKinds, kind)) return { kind, node: nodeOf(node) };
  if (isOneOf(runMoveKinds, kind)) return { kind };
  throw new UsageError(`${name} is of an unknown kind`);
}

function isOneOf<Name extends string>(names: readonly Name[], value: Field): value is Name {
  return names.some((name) => name === value);
}

function integer(what: Phrase, value: Field, min: number, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  throw new UsageError(message('session-integer', { what, min, max }));
}

/** Errors may quote it, so it has no spaces, markup or control characters. */
function word(what: string, value: Field): string {
  if (typeof value === 'string' && /^[\w=.-]{1,60}$/.test(value)) return value;
  throw new UsageError(`${what} must be a word of at most 60 characters`);
}

function list(what: string, value: Field, lengthMax: number): readonly Json[] {
  if (Array.isArray(value) && value.length <= lengthMax) return value as readonly Json[];
  throw new UsageError(`${what} must be a list of at most ${lengthMax}`);
}
