/**
 * Searches for a program's write and read. A guess costs nothing, since a pair is kept only if the clients of a run
 * would read back what they wrote with it.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../base/ids.ts';
import { fieldsOf, isObject, type JsonObject } from '../base/json.ts';
import { withNumbers } from '../client/foreignResponses.ts';
import type { Action } from '../contract/action.ts';
import type { ApiOperation, ApiProfile, DeclaredRefusals } from '../contract/apiProfile.ts';
import type { ApiOverrides } from '../contract/submission.ts';
import { classify, type Rejection } from '../run/preflight/classify.ts';
import { leavesOf } from '../run/preflight/guesses.ts';
import type { Candidates, Request } from '../contract/initTrial.ts';
import type { Unmapped } from '../contract/initTrial.ts';
import { missingKeyBody, standsForNoValue } from './missingKey.ts';
import { lacksRoute, statusOf, type Probe, type Prober } from './prober.ts';
import { proposedRefusals } from './refusals.ts';

export interface Mapping {
  readonly api: ApiOverrides;
  readonly profile: ApiProfile;
  /** A node that accepts writes. */
  readonly node: NodeId;
  /** A node that returns what was written there. In a chain, it is another one. */
  readonly reader: NodeId;
  readonly slowestMs: number;
  /** The exchange, if clients cannot use the response to a read of a missing key. */
  readonly unclearMissing: string | undefined;
  /** Set if a rule for that response has been learnt: the mapping without it. */
  readonly unlearnt?: Mapping;
}

type Route = Pick<Mapping, 'node' | 'reader'>;

interface Pair {
  readonly write: ApiOperation;
  readonly read: ApiOperation;
  readonly hasStringValues: boolean;
}

/** How long an acknowledged write may take to show. */
const showMs = 3000;
/** Nodes may be electing a leader while they respond as if they understood nothing. */
const patienceMinMs = 4000;
const optionalKinds = ['cas', 'delete', 'txn'] as const;
const exchangesMax = 6;
const notYet = /leader|l[ií]der|primary|qu[oó]rum|majorit|elect|ready|unavailable/i;

export class MappingSearch {
  private readonly prober: Prober;
  private readonly base: ApiProfile;
  private readonly writes: readonly Request[];
  private readonly reads: readonly Request[];
  /** The first write to each route with each status. */
  private readonly seen = new Map<string, Probe>();
  /** The latest response to each read that followed an accepted write. */
  private readonly seenReads = new Map<Request, Probe>();
  /** The user has shown the requests, so they are few, and each read can go to every node. */
  private readonly areShown: boolean;
  private accepted: Probe | undefined;
  private refusedOverwrite: Probe | undefined;
  private mayBeStarting = false;

  /** `base` is the API that the manifest describes, which is tried first. */
  constructor(prober: Prober, base: ApiProfile, { writes, reads, areDemonstrated = false }: Candidates) {
    this.prober = prober;
    this.base = base;
    this.areShown = areDemonstrated || base.isTranslated === true;
    const { write, read }: ApiProfile['operations'] = areDemonstrated ? {} : base.operations;
    this.writes = [...(write ? [write] : []), ...writes];
    this.reads = [...(read ? [read] : []), ...reads];
  }

  async find(readyMs: number): Promise<Mapping | Unmapped> {
    const startMs = performance.now();
    const elapsedMs = (): number => performance.now() - startMs;
    for (let round = 0; round < 2 || elapsedMs() < (this.mayBeStarting ? readyMs : patienceMinMs); round++) {
      // An adapter's errors may not tell an election from a mistake.
      this.mayBeStarting = this.base.isTranslated === true;
      const found = await this.round(round === 0 ? 100 : 500, () => elapsedMs() > 3 * readyMs);
      if (found !== undefined) return found;
      await sleep(300);
    }
    const { accepted, refusedOverwrite } = this;
    if (refusedOverwrite !== undefined)
      return { kind: 'unmapped', step: 'overwrite', exchanges: [this.describe(refusedOverwrite)] };
    const failed = [...(accepted === undefined ? this.seen : this.seenReads).values()];
    const routed = failed.filter((probe) => !lacksRoute(probe));
    const telling = [...(accepted === undefined ? [] : [accepted]), ...(routed.length > 0 ? routed : failed)];
    return {
      kind: 'unmapped',
      step: accepted === undefined ? 'write' : 'read',
      exchanges: telling.slice(0, exchangesMax).map((probe) => this.describe(probe)),
    };
  }

  /** Tries each optional operation that the mapping keeps. Returns the exchanges of those that the program lacks. */
  async unserved({ api, profile: mapped, node, reader }: Mapping): Promise<Readonly<Record<string, string>>> {
    const profile = { ...mapped, operations: { ...this.base.operations, ...mapped.operations } };
    const exchanges: Record<string, string> = {};
    for (const kind of optionalKinds) {
      if (profile.operations[kind] === undefined || api.operations?.[kind] === null) continue;
      const [key, value] = [this.prober.newKey(), this.prober.newValue()];
      // Once the key exists, a 404 can only be about the route.
      await this.prober.write(profile, node, key, value);
      const exists = async (): Promise<boolean> =>
        (await this.prober.valueAt(profile, reader, key)) === value;
      if (!(await this.prober.eventually(showMs, exists))) continue;
      const actions: Readonly<Record<typeof kind, Action>> = {
        cas: { kind: 'cas', key, from: value, to: this.prober.newValue() },
        delete: { kind: 'delete', key },
        txn: { kind: 'txn', txn: [['r', key, null]] },
      };
      const probe = await this.prober.send(profile, node, actions[kind]);
      if (isNotUnderstood(probe)) exchanges[kind] = describe(probe);
    }
    return exchanges;
  }

  /** How the program refuses a cas, if the mapping keeps that operation. */
  async refusals({ api, profile: mapped, node }: Mapping): Promise<DeclaredRefusals | undefined> {
    const profile = { ...mapped, operations: { ...this.base.operations, ...mapped.operations } };
    return api.operations?.['cas'] === null ? undefined : proposedRefusals(this.prober, profile, node);
  }

  private async round(waitMs: number, isOver: () => boolean): Promise<Mapping | undefined> {
    // Routes that need no further request in this round, by node.
    const closed = new Set<string>();
    for (const write of this.writes)
      for (const hasStringValues of this.valueTypesFor(write))
        for (const node of this.prober.entrances) {
          const route = `${write.method} ${write.path.split('?', 1)[0]}`;
          if (isOver()) return undefined;
          if (closed.has(`${node} ${route}`)) continue;
          const [key, value] = [this.prober.newKey(), this.prober.newValue()];
          const profile = this.profileOf({ write, read: write, hasStringValues });
          const probe = await this.prober.write(profile, node, key, value);
          if (!this.seen.has(`${route} ${statusOf(probe)}`))
            this.seen.set(`${route} ${statusOf(probe)}`, probe);
          const isEarly = !lacksRoute(probe) && (statusOf(probe) === 503 || notYet.test(textOf(probe)));
          this.mayBeStarting ||=
            isEarly || probe.response.kind === 'timeout' || probe.response.kind === 'refused';
          if (lacksRoute(probe) || (isEarly && probe.outcome.kind !== 'ok')) closed.add(`${node} ${route}`);
          const accepted = accepting(write, probe, profile);
          if (accepted === undefined) continue;
          this.accepted = probe;
          const found = await this.complete({ write: accepted, hasStringValues }, node, [key, value], waitMs);
          if (found !== undefined) return found;
          break;
        }
    return undefined;
  }

  /** A program that takes any type may still pass it on as a string. A bare body would keep a string's quotes. */
  private valueTypesFor(write: Request): readonly boolean[] {
    if (write.body === undefined) return [false];
    return write === this.base.operations.write || typeof write.body === 'string'
      ? [false, true]
      : [true, false];
  }

  /** Looks for a read that returns the value of an accepted write. */
  private async complete(
    half: Omit<Pair, 'read'>,
    node: NodeId,
    [key, value]: readonly [string, number],
    waitMs: number,
  ): Promise<Mapping | undefined> {
    const others = this.areShown ? this.prober.entrances.filter((other) => other !== node) : [];
    for (const [at, reader] of [node, node, ...others].entries()) {
      if (at === 1) await sleep(waitMs);
      for (const request of this.reads) {
        const probe = await this.prober.read(this.profileOf({ ...half, read: request }), reader, key);
        const result = pathOf(value, probe)?.replace(key, '{key}');
        if (reader === node) this.seenReads.set(request, probe);
        if (result === undefined) continue;
        const isSame = (request as ApiOperation).result === result;
        const read = isSame ? request : { ...request, result };
        const pair = await this.withMissingKeys({ ...half, read }, reader, key);
        const slowestMs = pair && (await this.readsBack(this.profileOf(pair), { node, reader }));
        if (pair === undefined || slowestMs === undefined) continue;
        return this.mappingOf(pair, { node, reader }, slowestMs);
      }
    }
    return undefined;
  }

  /** `reader` has just served reads, so what it says about keys that were never written is how it says "no such key". */
  private async mappingOf(pair: Pair, { node, reader }: Route, slowestMs: number): Promise<Mapping> {
    const mapped = (one: Pair): Mapping => ({
      api: this.overridesFor(one),
      profile: this.profileOf(one),
      node,
      reader,
      slowestMs,
      unclearMissing: undefined,
    });
    const readMissing = (): Promise<Probe> =>
      this.prober.read(this.profileOf(pair), reader, this.prober.newKey());
    const missing = await readMissing();
    if (missing.outcome.kind === 'ok') return mapped(pair);
    const unlearnt = { ...mapped(pair), unclearMissing: this.describe(missing) };
    // With its own .proto, any rule would replace the usual reading of flags.
    const body = this.base.isOwnProto === true ? undefined : missingKeyBody([missing, await readMissing()]);
    return body === undefined ? unlearnt : { ...mapped(withMissingRule(pair, { '': body })), unlearnt };
  }

  /** Adds what tells a value from a missing key. Undefined if a key that was never written seems to have a value. */
  private async withMissingKeys(pair: Pair, node: NodeId, written: string): Promise<Pair | undefined> {
    const profile = this.profileOf(pair);
    const read = accepting(pair.read, await this.prober.read(profile, node, written), profile);
    if (read === undefined) return undefined;
    const accepted = { ...pair, read };
    const key = this.prober.newKey();
    const missing = await this.prober.read(this.profileOf(accepted), node, key);
    const body = fieldsOf(
      missing.response.kind === 'answer' && statusOf(missing) === 200 ? missing.response.body : null,
    );
    if (missing.outcome.kind === 'ok') {
      const { result } = missing.outcome;
      if (result === null) return accepted;
      // An adapter has no rules for responses, and must return null itself.
      return this.base.isTranslated !== true && standsForNoValue(result, key)
        ? withMissingRule(accepted, { [read.result ?? '']: result })
        : undefined;
    }
    const { status } = body;
    const saysMissing =
      typeof status === 'string' && /^(key.?)?(not.?found|miss(ing)?|absent)$/i.test(status);
    return saysMissing ? withMissingRule(accepted, { status }) : accepted;
  }

  /**
   * Two keys and an overwrite, so that neither an echo, a constant nor a single register passes. Returns the time of the
   * slowest request, or undefined.
   */
  private async readsBack(profile: ApiProfile, { node, reader }: Route): Promise<number | undefined> {
    const [first, second] = [this.prober.newKey(), this.prober.newKey()];
    const expected = new Map<string, number>();
    let slowestMs = 0;
    const succeeds = async (probing: Promise<Probe>, result: number | null): Promise<boolean> => {
      const { outcome, tookMs } = await probing;
      slowestMs = Math.max(slowestMs, tookMs);
      if (outcome.kind !== 'ok') return false;
      return [fieldsOf(outcome.result)['values'] ?? outcome.result].flat().includes(result);
    };
    for (const key of [first, second, first]) {
      const value = this.prober.newValue();
      const writing = this.prober.write(profile, node, key, value);
      if (!(await succeeds(writing, null))) {
        if (expected.has(key)) this.refusedOverwrite = await writing;
        return undefined;
      }
      expected.set(key, value);
      for (const [each, latest] of expected)
        if (
          !(await this.prober.eventually(showMs, () =>
            succeeds(this.prober.read(profile, reader, each), latest),
          ))
        )
          return undefined;
    }
    return slowestMs;
  }

  private describe(probe: Probe): string {
    return this.base.isTranslated === true ? describeCall(probe) : describe(probe);
  }

  private profileOf({ write, read, hasStringValues }: Pair): ApiProfile {
    return { ...this.base, hasStringValues, operations: { write, read } };
  }

  private overridesFor(pair: Pair): ApiOverrides {
    const { operations } = this.base;
    const changed = (['read', 'write'] as const).filter((kind) => pair[kind] !== operations[kind]);
    const isOwnApi = changed.some((kind) => pair[kind].path !== operations[kind]?.path);
    // Nothing shows that a program with other routes has these.
    const untried = isOwnApi ? optionalKinds.filter((kind) => kind in operations) : [];
    const overrides = changed.map((kind) => {
      const { siblings: _siblings, ...operation } = pair[kind];
      return [
        kind,
        { ...operation, ...(operations[kind]?.body !== undefined && { body: operation.body ?? null }) },
      ] as const;
    });
    return {
      ...(pair.hasStringValues && { values: 'string' }),
      ...(changed.length > 0 && {
        operations: Object.fromEntries([...overrides, ...untried.map((kind) => [kind, null] as const)]),
      }),
    };
  }
}

function withMissingRule(pair: Pair, nothing: JsonObject): Pair {
  return { ...pair, read: { ...pair.read, answers: { ...pair.read.answers, nothing } } };
}

function adviceOn(probe: Probe, profile: ApiProfile): Pick<Rejection, 'fix'> {
  const found = classify({ ...probe, written: [] }, profile, probe.response, () => '');
  return 'why' in found ? found : {};
}

/** The operation, with any rule that this response needs to count as a success. Undefined if it is not one. */
function accepting(operation: ApiOperation, probe: Probe, profile: ApiProfile): ApiOperation | undefined {
  if (probe.outcome.kind === 'ok') return operation;
  const { statuses, answers } = adviceOn(probe, profile).fix ?? {};
  return statuses ? { ...operation, statuses } : answers ? { ...operation, answers } : undefined;
}

/** Where the response has the value. A program may also list what each replica returned, further down. */
function pathOf(value: number, { response }: Probe): string | undefined {
  if (response.kind !== 'answer' || response.status >= 300) return undefined;
  const { body } = response;
  if (!isObject(body)) return withNumbers('read', body ?? null) === value ? '' : undefined;
  const paths = leavesOf(body).flatMap((leaf) =>
    withNumbers('read', leaf.value) === value ? [leaf.path] : [],
  );
  return paths.toSorted((one, other) => one.split('.').length - other.split('.').length)[0];
}

/** A mismatch or an unavailable node is no reason to stop testing an operation. */
function isNotUnderstood(probe: Probe): boolean {
  if (lacksRoute(probe)) return true;
  if (probe.outcome.kind === 'ok' || (probe.outcome.kind === 'noEffect' && probe.outcome.decided))
    return false;
  return [200, 400, 422, 'broken'].includes(statusOf(probe));
}

function textOf({ response }: Probe): string {
  if (response.kind !== 'answer') return response.kind === 'broken' ? response.why : '';
  return response.raw?.text ?? JSON.stringify(response.body);
}

/** An adapter's operation has no route or status of its own. */
function describeCall(probe: Probe): string {
  const { action, request, response } = probe;
  return `${action.kind} ${JSON.stringify(request.body)} → ${textOf(probe).slice(0, 200) || response.kind}`;
}

function describe(probe: Probe): string {
  const { method, path, body } = probe.request;
  const text = textOf(probe)
    .replaceAll(/<[^<>]*>/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .slice(0, 100);
  return `${method} ${path}${body === undefined ? '' : ` ${JSON.stringify(body)}`} → ${statusOf(probe)} ${text}`.trim();
}
