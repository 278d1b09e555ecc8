/**
 * Decides whether a response is a refusal: whether it says that the operation's condition was false, or its key absent. A status
 * cannot tell, since correct programs also send 409 for "not the leader" and for an abort, and neither can the words of an error.
 * So a response counts only if one of these holds:
 *
 * - The manifest declares it. Then no other response to that operation counts.
 * - Its protocol leaves no doubt: a result of `false`, a user's `Refused`, or the error codes 20 and 22.
 * - It is assumed to be one, which steers the run but cannot convict (results/assumptions.ts): a user's code returned `false`, or a probe
 *   that had to be refused got a response of that shape (run/refusalProbes.ts), or it is a 404 from a node that has the route.
 */
import { fieldsOf, isObject, type Json } from '../base/json.ts';
import type { Action, ActionKind } from '../contract/action.ts';
import type { ApiOperation, ApiProfile, DeclaredRefusals, ResponsePattern } from '../contract/apiProfile.ts';
import { errorKind } from '../contract/errors.ts';
import { refusals, type AssumedRefusal, type Refusal } from '../contract/event.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { encodeError, printedMissing, returnedFalse } from '../contract/operationError.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { successStatuses, textOf, type AttemptOutcome } from './outcome.ts';
import { callsUserCode } from './profile.ts';
import { matches, wholeBodyOf } from './responses.ts';
import { hasBody, patternOf } from './responseShape.ts';

type Answer = Extract<WireOutcome, { readonly kind: 'answer' }>;

export interface Attempt {
  readonly action: Action;
  readonly response: Answer;
  /** What the response means if it is no refusal. */
  readonly outcome: AttemptOutcome;
  /** The node has served this kind of action, so a 404 is not about the route. */
  readonly hasRoute: boolean;
}

/** A response which says that the action was not applied. It has no `refusal` if it says nothing about the state. */
export interface Denial {
  readonly refusal?: Refusal | undefined;
  readonly assumed?: Omit<AssumedRefusal, 'otherwise'> | undefined;
}

/** What the probes of one kind of action have shown, by the shape of the response. Null: it is no refusal. */
export type LearntShapes = ReadonlyMap<string, Refusal | null>;

/** The refusals that say something about each kind of action. A missing account or lock does not explain a refused transfer or acquire. */
const meaningful: Readonly<Partial<Record<ActionKind, readonly Refusal[]>>> = {
  cas: refusals,
  delete: refusals,
  remove: refusals,
  release: refusals,
  sell: refusals,
  call: refusals,
  acquire: ['unmet'],
  transfer: ['unmet'],
};

const codes = {
  absent: errorKind('key-does-not-exist').code,
  unmet: errorKind('precondition-failed').code,
  aborted: errorKind('txn-conflict').code,
};

/** Client errors that HTTP defines as being about the caller, the connection or the node, and not about the request's condition. */
const unrelatedStatuses: ReadonlySet<number> = new Set([401, 403, 407, 408, 421, 425, 429]);

/** Shared by all clients of a run. */
export class RefusalReader {
  readonly learnt = new Map<ActionKind, LearntShapes>();
  private readonly profile: ApiProfile;
  /** A cas from null has succeeded. Many stores cannot compare with a missing key, and Maelstrom's are sent 0. */
  private createsKeys = false;
  /** By kind of action: a warning about the first response that may be a refusal, or null once some refusal has been seen. */
  private readonly doubts = new Map<ActionKind, Phrase | null>();

  constructor(profile: ApiProfile) {
    this.profile = profile;
  }

  read(attempt: Attempt): Denial | undefined {
    const { action, outcome } = attempt;
    const declared = this.declaredFor(attempt);
    if (declared && isPrintedMissing(attempt)) return declared.absent === undefined ? {} : undefined;
    if (meaningful[action.kind] === undefined) return undefined;
    const found = declared ? { refusal: this.declaredMeaning(declared, attempt) } : this.meaningOf(attempt);
    const { refusal, assumed } = found;
    const isFalse = outcome.kind === 'ok' && outcome.result === false && action.kind !== 'call';
    if (refusal === undefined) {
      if (outcome.kind === 'ok' && outcome.result !== false && isCreation(action)) this.createsKeys = true;
      // A declaration that never matches would switch the check off unnoticed. An empty one means to.
      if (declared === undefined || Object.keys(declared).length > 0) this.doubt(attempt);
      return isFalse ? {} : undefined;
    }
    // That a key is missing does not show that a mismatch is understood.
    if (action.kind !== 'cas' || attempt.response.status !== 404) this.doubts.set(action.kind, null);
    if (this.isAboutState(action, refusal)) return found;
    return isFalse || declared || assumed ? { assumed } : undefined;
  }

  /** Many clients print the same for a missing key as for a node that cannot tell. So that is assumed, unless the read has `refusals`. */
  assumedAbsence(attempt: Attempt): AssumedRefusal | undefined {
    if (!isPrintedMissing(attempt) || this.declaredFor(attempt) !== undefined) return undefined;
    return { refusal: 'absent', response: { body: { error: printedMissing } }, otherwise: 'fail' };
  }

  /** Names each kind of action that seems to have been refused, but of whose refusals none could be checked. */
  get warnings(): readonly Phrase[] {
    return [...this.doubts.values()].filter((doubt) => doubt !== null);
  }

  /** Undefined unless the response may be learnt as a refusal. */
  shapeOf(attempt: Attempt): string | undefined {
    const { action, response, outcome } = attempt;
    if (outcome.kind === 'ok' && response.status < 300) return undefined;
    if (isClassified(this.profile.operations[action.kind], response)) return undefined;
    if (action.kind === 'cas' && fieldsOf(response.body)['code'] === codes.aborted) return undefined;
    const shape = this.generalised(attempt);
    return shape === undefined ? undefined : JSON.stringify(shape);
  }

  /** A node that has lost its peers may give a vague success status for anything, also for a request that was applied. */
  private generalised({ action, response, outcome }: Attempt): Json | undefined {
    const { status } = response;
    const isClientError = status >= 400 && status < 500 && !unrelatedStatuses.has(status);
    return isClientError || (status < 300 && outcome.kind === 'noEffect')
      ? patternOf(action, response)
      : undefined;
  }

  private declaredFor({ action }: Attempt): DeclaredRefusals | undefined {
    return this.profile.operations[action.kind]?.refusals;
  }

  /** An adapter's statuses are made up, so a declaration can only choose among the refusals that it reports. */
  private declaredMeaning(declared: DeclaredRefusals, attempt: Attempt): Refusal | undefined {
    const { response } = attempt;
    const fits = (refusal: Refusal, { status = response.status }: ResponsePattern): boolean =>
      callsUserCode(this.profile) ? this.meaningOf(attempt).refusal === refusal : status === response.status;
    // "Not found" is the more specific of the two.
    return (['absent', 'unmet'] as const).find((refusal) =>
      [declared[refusal] ?? []]
        .flat()
        .some((pattern) => fits(refusal, pattern) && hasBody(response, pattern)),
    );
  }

  private learntMeaning(attempt: Attempt, shapes: LearntShapes): Refusal | undefined {
    const { response, outcome, hasRoute } = attempt;
    const learnt = shapes.get(this.shapeOf(attempt) ?? '');
    if (learnt !== undefined) return learnt ?? undefined;
    const isNotFound = response.status === 404 && hasRoute && outcome.kind === 'noEffect' && outcome.decided;
    // A program that has shown its own "not found" means something else by any other.
    return isNotFound && ![...shapes.values()].includes('absent') ? 'absent' : undefined;
  }

  private meaningOf(attempt: Attempt): Denial {
    const { action, response, outcome } = attempt;
    const { code, error = null } = fieldsOf(response.body);
    // A user's code may return false for anything that had no effect.
    if (callsUserCode(this.profile) && error === returnedFalse(action.kind)) {
      const declarable = this.profile.name === 'adapter' && { response: { body: { error } } };
      return { refusal: 'unmet', assumed: { refusal: 'unmet', ...declarable } };
    }
    if (response.refusal !== undefined) return { refusal: response.refusal };
    if (outcome.kind === 'ok' && response.status < 300)
      return outcome.result === false && action.kind !== 'call' ? { refusal: 'unmet' } : {};
    // A user's `Rejected` arrives with code 22, whatever its reason.
    if (callsUserCode(this.profile) || isClassified(this.profile.operations[action.kind], response))
      return {};
    if (response.status >= 300 && code === codes.absent) return { refusal: 'absent' };
    if (response.status >= 300 && code === codes.unmet) return { refusal: 'unmet' };
    const shapes = this.learnt.get(action.kind);
    const refusal = shapes && this.learntMeaning(attempt, shapes);
    if (refusal !== undefined)
      return { refusal, assumed: { refusal, response: patternOf(action, response) } };
    // The reference models abort a transaction only if its condition is false. A lock, a transfer and a sale are such transactions.
    const isOfModel = this.profile.isForeign !== true && this.profile.isTranslated !== true;
    return isOfModel && code === codes.aborted && action.kind !== 'cas' ? { refusal: 'unmet' } : {};
  }

  private isAboutState(action: Action, refusal: Refusal): boolean {
    if (action.kind === 'transfer' && action.from === action.to) return false;
    if (refusal === 'unmet' && isCreation(action) && !this.createsKeys) return false;
    return meaningful[action.kind]!.includes(refusal);
  }

  private doubt({ action, response, outcome }: Attempt): void {
    const { kind } = action;
    if (this.profile.isForeign !== true || this.doubts.has(kind)) return;
    const isSuccess = successStatuses.has(response.status);
    const mayBeRefusal = {
      ok: response.status >= 300,
      unclear: isSuccess,
      noEffect: 'decided' in outcome && outcome.decided,
    };
    if (!mayBeRefusal[outcome.kind]) return;
    const pattern = patternOf(action, response);
    // Without its data, all seeds of a campaign give the same warning.
    const shown = isSuccess && isObject(response.body) ? { ...response, body: pattern.body ?? {} } : response;
    const facts = { kind, response: quotationOf(this.profile, action, shown) };
    const declaration = { [response.status === 404 ? 'absent' : 'unmet']: pattern };
    const warning = callsUserCode(this.profile)
      ? message('refusals-unchecked', { ...facts, hasAdapter: true })
      : message('refusals-undeclared', { ...facts, line: `"refusals": ${JSON.stringify(declaration)}` });
    this.doubts.set(kind, warning);
  }
}

function isCreation(action: Action): boolean {
  return action.kind === 'cas' && action.from === null;
}

/** Whether the manifest calls this response a plain failure, or indeterminate. */
function isClassified(operation: ApiOperation | undefined, { status, body = null }: Answer): boolean {
  const { statuses, answers } = operation ?? {};
  return (['fail', 'info'] as const).some(
    (type) => statuses?.[type]?.includes(status) === true || matches(body, answers?.[type]),
  );
}

/** `409 mismatch`, or with the whole body if it has no `error`. */
export function quotationOf(profile: ApiProfile, { kind }: Action, response: Answer): string {
  const said = fieldsOf(response.body)['error'] ?? wholeBodyOf(response);
  if (callsUserCode(profile) && response.status < 300) return returnedFalse(kind);
  // A user's operations have no status, and neither have Maelstrom's errors.
  const isMaelstrom = profile.isTranslated === true && !callsUserCode(profile);
  if (profile.name === 'operations' || isMaelstrom)
    return encodeError({ code: 'rejected', why: textOf(said) });
  return `${response.status} ${textOf(said)}`.trim();
}

function isPrintedMissing({ action, response, outcome }: Attempt): boolean {
  const isMissing = action.kind === 'read' && outcome.kind === 'ok' && outcome.result === null;
  return isMissing && response.isPrinted === true;
}
