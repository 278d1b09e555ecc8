/** Checks what a host sends. The program runs in the host, so it can send anything. */
import { Garbled } from '../pipePair.ts';
import type { Loaded, Reply } from './protocol.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
/** A name that the simulator may keep, or match against a pattern. */
const isName: Check = (value) => typeof value === 'string' && value.length <= 4096;
const isPort: Check = (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) < 65_536;
const areHosts: Check = (value) => Array.isArray(value) && value.length <= 256 && value.every(isName);
const isId: Check = Number.isSafeInteger;
const isCount: Check = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const isOneOf =
  (...allowed: readonly unknown[]): Check =>
  (value) =>
    allowed.includes(value);
const isTuple =
  (...checks: readonly Check[]): Check =>
  (value) =>
    Array.isArray(value) && value.length === checks.length && checks.every((check, at) => check(value[at]));

const effectDetails: Readonly<Record<string, readonly Check[]>> = {
  flush: [],
  schedule: [isId, Number.isFinite],
  output: [isOneOf('stdout', 'stderr'), isText],
  // ../source/executed.ts checks the content, with or without a host.
  note: [Array.isArray],
  calls: [isCount],
  exit: [isText],
  exceeded: [isOneOf('endless-loop', 'out-of-memory'), isText],
  unsupported: [isText],
  address: [],
  lookUp: [isName],
  listen: [isPort],
  listenAt: [isPort, areHosts],
  isHeld: [isPort],
  unlisten: [isPort],
  connect: [isId, isName, isPort, isPort],
  localOf: [isId],
  write: [isId, isText],
  end: [isId],
  close: [isId],
  reset: [isId],
  bind: [isPort],
  bindAt: [isPort, areHosts],
  isUnreachable: [isName, isPort],
  unbind: [isPort],
  send: [isPort, isText, isName, isPort],
};

const effectChecks = new Map<unknown, Check>(
  Object.entries(effectDetails).map(([kind, details]) => [kind, isTuple(isText, ...details)]),
);
const isEffect: Check = (value) => Array.isArray(value) && effectChecks.get(value[0])?.(value) === true;
const isCallEnd = isTuple(() => true, isOneOf(true, false));
const isReply = isTuple(
  (effects) => Array.isArray(effects) && effects.every(isEffect),
  (then) => then === 'ask' || isCallEnd(then),
);
const isProblem = isTuple(isOneOf('build', 'start'), isText);

/** Throws Garbled. */
export function asReply(value: unknown): Reply {
  if (!isReply(value)) throw new Garbled('not a reply');
  return value as Reply;
}

/** Throws Garbled. */
export function asLoaded(value: unknown): Loaded {
  const { unsupported = '', problem = ['start', ''] } = (value ?? {}) as Record<string, unknown>;
  if (value === null || !isText(unsupported) || !isProblem(problem)) throw new Garbled('not a greeting');
  return value as Loaded;
}
