/**
 * A simulated cluster whose clients put, delete and read with causal contexts, while links are cut and nodes crash
 * and pause. Optionally, external programs that know only values and clocks also send syncs. The generic checkers
 * cannot see clocks, so this checks stronger properties:
 *
 * - the clock that a node returns for a key only grows, even across restarts;
 * - all nodes end with the same state, which covers every acknowledged write;
 * - no final value had been seen by the client of another write.
 */
import { SimCluster } from '../../../harness/simulator/cluster.ts';
import { watchInvariants } from '../../../harness/simulator/invariants.ts';
import { quietPersonality, type Personality } from '../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { openLink, type LinkRule, type WireOutcome } from '../../../harness/contract/runtime.ts';
import { textOfClock, type Clock } from '../../../nodes/eventual/clock.ts';
import { eventual } from '../../../nodes/eventual/model.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';
import { covers, joined } from '../../../nodes/kernel/vector.ts';
import type { Json } from '../../../harness/base/json.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import { byText } from '../../../harness/base/byText.ts';
import { english } from '../../english.ts';

const model = eventual as unknown as NodeModel;
const nodes: readonly NodeId[] = [1, 2, 3].map(nodeId);
const keys = ['a', 'b', '7'];
const turmoilMs = 3_000;
/** More than ten intervals. */
const quietMs = 6_000;

interface ResponseBody {
  readonly value?: Json;
  readonly values?: readonly Json[];
  readonly vector_clock?: Clock;
}

/** An acknowledged write: its clock, and the context that its client sent. */
interface Acknowledged {
  readonly key: string;
  readonly value: number | null;
  readonly clock: Clock;
  readonly context: Clock;
}

export interface TurmoilSetup {
  readonly bug?: string;
  readonly options?: OptionValues;
  /** External programs that know only values and clocks sync back what they read, after picking one sibling. */
  readonly strangers?: boolean;
}

export class Turmoil {
  readonly problems: string[] = [];
  readonly probes = new Map<string, number>();
  private readonly scheduler = new Scheduler();
  private readonly cluster: SimCluster;
  private readonly prng: Prng;
  private readonly network: {
    -readonly [name in keyof Personality['network']]: Personality['network'][name];
  };
  private readonly writes: Acknowledged[] = [];
  /** By node and key: the join of all clocks that the node has returned. */
  private readonly shown = new Map<string, Clock>();
  private readonly strangers: boolean;
  private written = 0;

  constructor(seed: number, { bug, options, strangers = false }: TurmoilSetup = {}) {
    this.prng = createPrng(`turmoil/${seed}`);
    this.strangers = strangers;
    const { prng, scheduler } = this;
    this.network = networkOf(prng);
    const watch = watchInvariants(model, { nodes, fronts: [] });
    const randomOptions = {
      resolve: prng.pick(['lww', 'siblings']),
      sync: strangers ? 'full' : prng.pick(['full', 'digest']),
      syncInterval: prng.pick([50, 200, 500]),
    };
    this.cluster = new SimCluster(
      {
        model,
        nodes,
        options: { ...randomOptions, ...options },
        bug: bug ?? null,
        flaw: null,
        personality: {
          ...quietPersonality,
          network: this.network,
          crashKeeps: prng.pick(['nothing', 'prefix']),
          start: { minUs: 2_000, meanUs: 10_000, tailRatio: 0 },
        },
        scheduler,
        prng: prng.fork('cluster'),
      },
      {
        stepping: () => undefined,
        released: (node, incarnation, status) => {
          const broken = watch(node, incarnation, status);
          // Independent programs may give the same clock two values.
          const isAllowed = strangers && broken?.name === 'one-value-per-version';
          if (broken !== null && !isAllowed)
            this.problems.push(`${broken.name}: ${english(broken.explanation)}`);
        },
        probe: (name) => this.probes.set(name, (this.probes.get(name) ?? 0) + 1),
        failed: (node, error) => this.problems.push(`${node} threw ${String(error)}`),
      },
    );
  }

  /** Returns a description of each violation. */
  run(): readonly string[] {
    const { prng, cluster, scheduler } = this;
    cluster.startAll();
    scheduler.runUntil(10_000);
    for (const client of ['c1', 'c2', 'c3', 'c4', 'c5'])
      this.operate(prng.fork(client), new Map(), prng.chance(0.5) ? prng.pick(nodes) : null);
    this.injectFaults(prng.fork('faults'));
    scheduler.runUntil(turmoilMs * 1000);
    this.setLinks(() => openLink);
    Object.assign(this.network, quietPersonality.network);
    scheduler.runUntil((turmoilMs + quietMs) * 1000);
    for (const key of keys) this.checkFinalState(key);
    return this.problems;
  }

  private get isOver(): boolean {
    return this.scheduler.nowUs >= turmoilMs * 1000;
  }

  /** One sequential client, which uses its home node or any node. */
  private operate(prng: Prng, contexts: Map<string, Clock>, home: NodeId | null): void {
    if (this.isOver) return;
    const node = home ?? prng.pick(nodes);
    const key = prng.pick(keys);
    const next = (): void => {
      this.scheduler.after(prng.int(1_000, 40_000), () => this.operate(prng, contexts, home));
    };
    const context = prng.chance(0.9) ? contexts.get(key) : undefined;
    if (prng.chance(0.4)) this.read(node, key, prng, contexts, next);
    else this.put(node, { key, value: prng.chance(0.3) ? null : ++this.written, context }, contexts, next);
  }

  private read(node: NodeId, key: string, prng: Prng, contexts: Map<string, Clock>, next: () => void): void {
    const before = this.shown.get(`${node} ${key}`) ?? {};
    this.cluster.ask(node, { method: 'GET', path: `/get/${key}` }, 400, (outcome) => {
      const answer = bodyOf(outcome, [200, 404]);
      if (answer !== null) this.learn(node, key, before, answer, contexts);
      if (answer !== null && this.strangers && prng.chance(0.3)) this.syncAsExternal(key, answer, prng);
      next();
    });
  }

  private put(
    node: NodeId,
    { key, value, context }: { key: string; value: number | null; context: Clock | undefined },
    contexts: Map<string, Clock>,
    next: () => void,
  ): void {
    const before = this.shown.get(`${node} ${key}`) ?? {};
    const seen = context === undefined ? {} : { vector_clock: context };
    const request: WireRequest =
      value === null
        ? { method: 'POST', path: '/delete', body: { key, ...seen } }
        : { method: 'POST', path: '/put', body: { key, value, ...seen } };
    this.cluster.ask(node, request, 400, (outcome) => {
      const answer = bodyOf(outcome, [200]);
      if (answer !== null) {
        this.learn(node, key, before, answer, contexts);
        this.writes.push({ key, value, clock: answer.vector_clock ?? {}, context: context ?? {} });
      }
      next();
    });
  }

  /** Records a node's response, whose clock must cover what the node had returned before the request. */
  private learn(
    node: NodeId,
    key: string,
    before: Clock,
    answer: ResponseBody,
    contexts: Map<string, Clock>,
  ): void {
    const clock = answer.vector_clock ?? {};
    if (!covers(clock, before))
      this.problems.push(
        `${node} went back: ${key} was at ${textOfClock(before)}, then at ${textOfClock(clock)}`,
      );
    const name = `${node} ${key}`;
    this.shown.set(name, joined(this.shown.get(name) ?? {}, clock));
    contexts.set(key, clock);
  }

  /** Acts as a course program: syncs one value with the merged clock to a random node. */
  private syncAsExternal(
    key: string,
    { value, values = [], vector_clock: clock }: ResponseBody,
    prng: Prng,
  ): void {
    if (clock === undefined) return;
    const decided = values.length > 0 ? prng.pick(values) : (value ?? null);
    const body = { [key]: { value: decided, vector_clock: clock } };
    this.cluster.ask(prng.pick(nodes), { method: 'POST', path: '/sync', body }, 400, () => undefined);
  }

  private checkFinalState(key: string): void {
    const answers: ResponseBody[] = [];
    for (const node of nodes) {
      this.cluster.ask(node, { method: 'GET', path: `/get/${key}` }, 400, (outcome) => {
        answers.push(bodyOf(outcome, [200, 404]) ?? {});
      });
    }
    this.scheduler.runUntil(this.scheduler.nowUs + 500_000);
    const [first = {}] = answers;
    const texts = new Set(answers.map((answer) => JSON.stringify(Object.entries(answer).sort(byText))));
    if (answers.length < nodes.length || texts.size > 1)
      this.problems.push(`nodes differ on ${key}: ${[...texts].join()}`);
    const clock = first.vector_clock ?? {};
    const values = first.values ?? (first.value === undefined ? [] : [first.value]);
    for (const write of this.writes.filter((one) => one.key === key)) {
      if (!covers(clock, write.clock))
        this.problems.push(`${key} = ${write.value} was acknowledged, and is forgotten`);
      if (write.value === null || !values.includes(write.value) || this.strangers) continue;
      const replacing = this.writes.find((one) => one.key === key && covers(one.context, write.clock));
      if (replacing !== undefined)
        this.problems.push(`${key} = ${write.value} is back, though ${replacing.value} replaced it`);
    }
  }

  private injectFaults(prng: Prng): void {
    if (this.isOver) return;
    const victim = prng.pick(nodes);
    const mode = prng.pick(['drop', 'hold'] as const);
    const faults: readonly (() => void)[] = [
      () => this.setLinks(() => openLink),
      () => this.setLinks((from, to) => (from === victim || to === victim ? { ...openLink, mode } : null)),
      () => this.setLinks((from) => (from === victim ? { ...openLink, mode } : null)),
      () => this.crash([victim], prng),
      () => this.crash(prng.chance(0.3) ? nodes : [victim], prng),
      () => this.pause(victim, prng),
    ];
    prng.pick(faults)();
    this.scheduler.after(1000 * prng.int(1, 500), () => this.injectFaults(prng));
  }

  private crash(victims: readonly NodeId[], prng: Prng): void {
    for (const node of victims) {
      this.cluster.host(node).kill();
      this.scheduler.after(1000 * prng.int(2, 300), () => this.cluster.host(node).start());
    }
  }

  private pause(node: NodeId, prng: Prng): void {
    this.cluster.host(node).pause();
    this.scheduler.after(1000 * prng.int(50, 800), () => this.cluster.host(node).resume());
  }

  /** Sets the rule of each link, unless `ruleOf` returns null. */
  private setLinks(ruleOf: (from: NodeId, to: NodeId) => LinkRule | null): void {
    for (const from of nodes) {
      for (const to of nodes) {
        const rule = from === to ? null : ruleOf(from, to);
        if (rule !== null) this.cluster.network.setRule(from, to, rule);
      }
    }
  }
}

function bodyOf(outcome: WireOutcome, statuses: readonly number[]): ResponseBody | null {
  const isAnswer = outcome.kind === 'answer' && statuses.includes(outcome.status);
  return isAnswer ? ((outcome.body ?? {}) as ResponseBody) : null;
}

function networkOf(prng: Prng): Personality['network'] {
  return {
    latency: { minUs: 100, meanUs: prng.pick([300, 3_000, 10_000]), tailRatio: prng.pick([0, 0.02, 0.1]) },
    lossRatio: prng.pick([0, 0.02, 0.1]),
    duplicateRatio: prng.pick([0, 0.05, 0.2]),
    ordered: prng.chance(0.5),
  };
}
