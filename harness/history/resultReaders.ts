/** What the results of each kind of operation mean, for unclearResults.ts. */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { sameValue } from '../specs/describe.ts';
import { conditionField, errorField, memberField, statusField } from '../contract/resultFields.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { versionIn } from '../specs/versionedRegister.ts';
import { joinedParts } from './parts.ts';
import {
  booleanOf,
  flagOf,
  leavesOf,
  mentionsFailure,
  refusableOperations,
  reportsFailure,
  type Leaf,
} from './resultWords.ts';

export interface Call {
  readonly argument: Json;
  readonly result: Json;
}

/** A boolean replaces the result. */
type Meaning = boolean | 'as-recorded' | 'unclear';

interface Reader {
  /** What to record instead of an unclear result. */
  readonly advice: Phrase;
  /** Whether a result that some operation had as its argument is data, however it looks. */
  readonly mayReturnData: boolean;
  /** Prepares to read these calls. A number such as 0 has a meaning only beside the other results. */
  among(calls: readonly Call[], storesObjects: () => boolean): (call: Call) => Meaning;
}

const clearIf = (isClear: boolean): Meaning => (isClear ? 'as-recorded' : 'unclear');

/** Numbers that may be a flag, an exit code or an HTTP status. */
const isCode = (value: number): boolean => value <= 1 || /^(?:20[014]|4[012]\d|50\d)$/.test(String(value));

/** Fields that a success may have with any value. */
const detailField =
  /^(?:client|fence|token|node|time(?:stamp)?|ttl|(?:u|uu|request|lease|txn?|msg)?id|inreplyto|version|revision|(?:new)?balance|remaining|left|stock)$/;

/** An update that may be refused. `isSuccess` decides about the leaves that are neither a status nor a detail. */
function conditionalMeaning(result: Json, needsFlag: boolean, isSuccess: (leaf: Leaf) => boolean): Meaning {
  if (booleanOf(result) !== undefined) return 'as-recorded';
  const leaves = leavesOf(result);
  const flag = flagOf(leaves, conditionField);
  if (flag === false) return false;
  if (flag === true) return 'as-recorded';
  if (leaves.some(reportsFailure) || isBlank(result) || (needsFlag && isObject(result))) return 'unclear';
  return clearIf(leaves.every((leaf) => isUsual(leaf) || isSuccess(leaf)));
}

/** Where some successes have a flag, its absence may mean false: Protocol Buffers omit such a field. */
function haveFlags(calls: readonly Call[]): boolean {
  return calls.some(({ result }) => flagOf(leavesOf(result), conditionField) === true);
}

/** No rows, or `{"token": null}`, may be a refusal. `{"error": null}` is none. */
function isBlank(result: Json): boolean {
  return (
    leavesOf(result).length === 0 && !Object.keys(fieldsOf(result)).some((name) => errorField.test(name))
  );
}

function isUsual({ name, value }: Leaf): boolean {
  if (value === '' || errorField.test(name)) return true;
  if (detailField.test(name)) return value !== false;
  if (name !== '' && !statusField.test(name)) return false;
  return booleanOf(value) === true || /^(?:20[014]|\w+_ok)$/.test(String(value));
}

export const pairOf = (value: Json): Json =>
  (isObject(value) ? joinedParts('cas', value) : undefined) ?? value;

function returnsNewValue({ argument, result }: Call): boolean {
  const pair = pairOf(argument);
  return Array.isArray(pair) && sameValue(pair[1] as Json, result);
}

/** A cas may return the value that it found, so a value counts as a success only if every cas returns its new one. */
function casReader(hasVersions: boolean): Reader {
  return {
    advice: message('check.record-boolean'),
    mayReturnData: false,
    among(calls) {
      const others = calls.filter(({ result }) => booleanOf(result) === undefined);
      const areSuccesses = others.every(returnsNewValue) || others.every(({ result }) => result === 1);
      const needsFlag = haveFlags(calls);
      return ({ argument, result }) => {
        if (areSuccesses && result !== 0) return 'as-recorded';
        const isEcho = sameValue(pairOf(argument), pairOf(result));
        // Another pair is rejected later, with its line.
        const isPair = Array.isArray(result) && result.length === 2;
        const isKnown =
          isEcho ||
          isPair ||
          (hasVersions && versionIn(result) !== null) ||
          (areSuccesses && others.length > 1);
        const saysOk = flagOf(leavesOf(result), statusField) === true;
        return conditionalMeaning(result, needsFlag, ({ value }) => {
          if (typeof value === 'boolean') return false;
          return isKnown || (saysOk && returnsNewValue({ argument, result: value }));
        });
      };
    },
  };
}

function isNumeric(value: Json): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^-?\d+$/.test(value));
}

/** A lock, a transfer or a sale may return a part of its request, an amount, or an identifier. */
const refusable: Reader = {
  advice: message('check.record-boolean'),
  mayReturnData: false,
  among(calls) {
    // Among other amounts, 0 or 409 is one too.
    const hasAmounts = calls.some(({ result }) => isNumeric(result) && !isCode(Number(result)));
    const needsFlag = haveFlags(calls);
    return ({ argument, result }) =>
      conditionalMeaning(result, needsFlag, ({ name, value }) => {
        if (leavesOf(argument).some((part) => part.value === value && (part.name === name || value !== 0)))
          return true;
        // A refusal may name the client that has the lock, or say when to try again.
        if (/^(?:owner|holder|heldby)$/.test(name)) return argument === null;
        if (name.startsWith('retry')) return false;
        if (isNumeric(value)) {
          const number = Number(value);
          return name === '' ? number === 1 || (number >= 0 && hasAmounts) : number > 0;
        }
        return typeof value === 'string' && /\d/.test(value) && !/\s/.test(value) && !mentionsFailure(value);
      });
  },
};

const membership: Reader = {
  advice: message('check.record-boolean'),
  mayReturnData: false,
  among:
    () =>
    ({ result }) =>
      flagOf(leavesOf(result), memberField) ??
      clearIf(booleanOf(result) !== undefined || result === 0 || result === 1),
};

function isError(result: Json): boolean {
  if (typeof result === 'string') return mentionsFailure(result) && !/not[ _-]?found/i.test(result);
  return isObject(result) && leavesOf(result).some(reportsFailure);
}

/** An update that its spec never refuses. */
const unconditional: Reader = {
  advice: message('check.record-outcome'),
  mayReturnData: true,
  among:
    () =>
    ({ result }) =>
      clearIf(!isError(result)),
};

/** An append may return the whole text. */
const appending: Reader = {
  ...unconditional,
  among:
    () =>
    ({ argument, result }) => {
      const isWholeText =
        typeof result === 'string' && typeof argument === 'string' && result.endsWith(argument);
      return clearIf(isWholeText || !isError(result));
    },
};

/** An operation that returns a number. */
const amount: Reader = {
  advice: message('check.record-bare-value'),
  mayReturnData: false,
  among:
    () =>
    ({ result }) =>
      clearIf(typeof result !== 'object' && !isError(result)),
};

/** A read or a removal. Where no object was stored, an object other than siblings is a whole response, not data. */
const stored: Reader = {
  advice: message('check.record-bare-value'),
  mayReturnData: true,
  among(calls, storesObjects) {
    const isResponse = ({ result }: Call): boolean => isObject(result) && !('values' in result);
    const mayBeData = !calls.some(isResponse) || storesObjects();
    return (call) => clearIf(mayBeData || !isResponse(call));
  },
};

const updates = /^(?:write|put|delete|add|remove|enqueue|push|restock|open|commit|generate)$/;

/** Undefined if the spec itself rejects the results that it cannot read, or does not depend on them. */
export function readerOf({ name, accesses }: SequentialSpec, f: string): Reader | undefined {
  if (f === 'cas') return casReader(name === 'versioned-register');
  if (f === 'append') return appending;
  if (f === 'contains') return membership;
  if (f === 'release' && name === 'fenced-lock') return undefined;
  if (refusableOperations.includes(f)) return refusable;
  if (f === 'add' && name === 'bounded-counter') return refusable;
  if (f === 'add' && name === 'summing-counter') return amount;
  if (f === 'dequeue' || f === 'pop' || accesses?.[f] === 'read') return stored;
  return updates.test(f) ? unconditional : undefined;
}
