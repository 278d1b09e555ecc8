/** Checks what a host or a Python process in it sends. The program runs there, so it can send anything. */
import { crashLimits } from '../../contract/crash.ts';
import { Garbled } from '../pipePair.ts';
import type { LifeReply } from '../python/protocol.ts';
import type { LifePaths } from '../python/pythonProcess.ts';
import type { Loaded, Reply } from './protocol.ts';
import { fieldsOf } from '../../base/json.ts';
import { omissionReasons, type DataCopy, type DataLimits } from '../../contract/dataCopy.ts';

type Check = (value: unknown) => boolean;
/** By the kind of an effect. */
type EffectDetails = Readonly<Record<string, readonly Check[]>>;

const isText: Check = (value) => typeof value === 'string';
/** A name that the simulator may keep, or match against a pattern. */
const isName: Check = (value) => typeof value === 'string' && value.length <= 4096;
const isPort: Check = (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) < 65_536;
const areNames: Check = (value) => Array.isArray(value) && value.length <= 256 && value.every(isName);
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
const isListOf =
  (check: Check, lengthMax: number): Check =>
  (value) =>
    Array.isArray(value) && value.length <= lengthMax && value.every(check);
/** An object with some of these fields, and no others. */
const hasOnly =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    Object.entries(value).every(([name, field]) => Object.hasOwn(fields, name) && fields[name]!(field));

const isFrame = hasOnly({ name: isName, file: isName, line: isCount, binary: isName, address: isCount });
const isCrash = hasOnly({
  signal: isName,
  cause: isName,
  lastLines: isListOf(isName, crashLimits.lastLines),
  frame: isFrame,
  stack: isListOf(isFrame, crashLimits.frames),
  whyNoStack: isOneOf('gdb-missing', 'gdb-failed'),
});

const commonEffects: EffectDetails = {
  flush: [],
  fileCall: [],
  syncDelay: [isOneOf(true, false)],
  diskError: [isOneOf('sync', 'write', 'read', 'growth'), isText],
  output: [isOneOf('stdout', 'stderr'), isText],
  // ../source/executed.ts checks the content, with or without a host.
  note: [Array.isArray],
  exit: [isText],
  lost: [],
  tooManyThreads: [],
  unsupported: [isText],
  address: [],
  lookUp: [isName],
  listen: [isPort],
  listenAt: [isPort, areNames],
  isHeld: [isPort],
  unlisten: [isPort],
  connect: [isId, isName, isPort, isPort],
  localOf: [isId],
  write: [isId, isText],
  end: [isId],
  close: [isId],
  reset: [isId],
  bind: [isPort],
  bindAt: [isPort, areNames],
  isUnreachable: [isName, isPort],
  unbind: [isPort],
  send: [isPort, isText, isName, isPort],
};

const hostEffects: EffectDetails = {
  ...commonEffects,
  schedule: [isId, Number.isFinite],
  calls: [isCount],
  pauseAt: [isName, isName],
  noPausesIn: [isName],
  crash: [isText, isCrash],
  exceeded: [isOneOf('endless-loop', 'out-of-memory'), isText],
};
const lifeEffects: EffectDetails = {
  ...commonEffects,
  freePort: [],
  preempted: [isOneOf(1, -1)],
  // The worker only passes these on to the host.
  sync: [(inode) => inode === null || isName(inode)],
  resized: [isName, isCount],
  keepSynced: [areNames],
};

function areEffects(table: EffectDetails): Check {
  const checks = new Map<unknown, Check>(
    Object.entries(table).map(([kind, details]) => [kind, isTuple(isText, ...details)]),
  );
  const isEffect: Check = (value) => Array.isArray(value) && checks.get(value[0])?.(value) === true;
  return (effects) => Array.isArray(effects) && effects.every(isEffect);
}

const isCallEnd = isTuple(() => true, isOneOf(true, false));
const isReply = isTuple(areEffects(hostEffects), (then) => then === 'ask' || isCallEnd(then));
const isLifeReply = isTuple(
  areEffects(lifeEffects),
  (then) => then === 'ask' || then === null || Number.isFinite(then),
);
const isProblem = isTuple(isOneOf('build', 'start'), isText, isText);

/** Throws Garbled. */
export function asReply(value: unknown): Reply {
  if (!isReply(value)) throw new Garbled('not a reply');
  return value as Reply;
}

/** Throws Garbled. */
export function asLifeReply(value: unknown): LifeReply {
  if (!isLifeReply(value)) throw new Garbled('not a reply');
  return value as LifeReply;
}

/** The worker uses them only as text. Throws Garbled. */
export function asLifePaths(value: unknown): LifePaths {
  const { scratch, root, folder, data } = (value ?? {}) as Record<string, unknown>;
  if (!areNames([scratch, root, folder, data])) throw new Garbled('not paths');
  return { scratch, root, folder, data } as LifePaths;
}

/** Throws Garbled. */
export function asLoaded(value: unknown): Loaded {
  const { unsupported = '', problem = ['start', '', ''] } = (value ?? {}) as Record<string, unknown>;
  if (value === null || !isText(unsupported) || !isProblem(problem)) throw new Garbled('not a greeting');
  return value as Loaded;
}

/** Where its paths lead is checked when it is written. Throws Garbled. */
export function asDataCopy(value: unknown, limits: DataLimits): DataCopy {
  // The data folder itself is an entry too, and each folder may have a second one for what it lacks.
  const entriesMax = 2 * (limits.entries + 1);
  if (!Array.isArray(value) || value.length > entriesMax || !value.every(isDataEntry))
    throw new Garbled('not a folder');
  const copy = value as DataCopy;
  const files = copy.filter((entry) => entry.kind === 'file');
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const bytes = files.reduce((sum, file) => sum + Buffer.byteLength(file.base64, 'base64'), 0);
  if (size > limits.size || bytes > limits.bytes) throw new Garbled('too large a folder');
  return copy;
}

function isDataEntry(value: unknown): boolean {
  const { kind, path, size, base64, reason } = fieldsOf(value);
  if (!isName(path)) return false;
  if (kind === 'file') return isCount(size) && isText(base64);
  return kind === 'folder' || (kind === 'omitted' && isOneOf(...omissionReasons)(reason));
}
