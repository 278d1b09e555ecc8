/** Random executions of Raft on three nodes, correct or with one mistake, over a network that loses, delays and repeats messages. */
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';

/** A node's variables, as in the Raft paper. */
export interface Node {
  readonly number: number;
  readonly life: number;
  readonly role: 'leader' | 'candidate' | 'follower';
  readonly term: number;
  readonly vote: number | null;
  readonly commit: number;
  /** The terms of all its entries, including those in its snapshot. */
  readonly log: readonly number[];
  /** How many entries its snapshot holds. */
  readonly compacted: number;
}

/** All nodes, after each step. */
export type Execution = readonly (readonly Node[])[];

export const mistakes = [
  'votes-twice',
  'elects-any-log',
  'skips-previous-term',
  'truncates',
  'commits-alone',
  'forgets-entries',
  'forgets-term',
] as const;
/** Only an atomic state shows the last one before it does harm. */
export type Mistake = (typeof mistakes)[number] | 'appends-twice';

const steps = 500;
/** The last steps have no faults, so that the logs become equal. */
const calmSteps = 80;

export function executionOf(seed: number, mistake?: Mistake): Execution {
  const cluster = new Cluster(createPrng(`execution/${seed}`), mistake);
  return Array.from({ length: steps }, (_, step) => cluster.step(steps - step));
}

class Cluster {
  private readonly prng: Prng;
  private readonly mistake: Mistake | undefined;
  private nodes: readonly Node[] = [0, 1, 2].map((at) => ({
    ...{ number: at + 1, life: 0, role: 'follower', term: 0, vote: null },
    ...{ commit: 0, log: [], compacted: 0 },
  }));
  private messages: { readonly ends: readonly number[]; deliver(): void }[] = [];
  /** The number of a node, or 0. */
  private isolated = 0;

  constructor(prng: Prng, mistake: Mistake | undefined) {
    this.prng = prng;
    this.mistake = mistake;
  }

  step(stepsLeft: number): readonly Node[] {
    const { prng } = this;
    const isCalm = stepsLeft < calmSteps;
    const node = prng.pick(this.nodes);
    const highest = Math.max(...this.nodes.map(({ term }) => term));
    const isLed = this.nodes.some(({ role, term }) => role === 'leader' && term === highest);
    if (isCalm) this.isolated = 0;
    else if (prng.chance(0.03)) this.isolated = prng.int(0, 3);
    if (!isCalm && prng.chance(0.01)) this.restart(node);
    else if (node.role === 'leader') this.lead(node, stepsLeft > calmSteps / 2 && prng.chance(0.4));
    else if (prng.chance(isLed ? (isCalm ? 0 : 0.03) : 0.2)) this.campaign(node);
    const inFlight = prng.shuffle(this.messages);
    this.messages = [];
    for (const message of inFlight) {
      if (!isCalm && prng.chance(0.7)) this.messages.push(message);
      if ((isCalm || prng.chance(0.3)) && !message.ends.includes(this.isolated)) message.deliver();
    }
    return this.nodes;
  }

  private restart(node: Node): void {
    this.change(node.number, {
      life: node.life + 1,
      role: 'follower',
      commit: node.compacted,
      ...(this.mistake === 'forgets-entries' && { log: node.log.slice(0, node.compacted) }),
      ...(this.mistake === 'forgets-term' && { term: 0, vote: null }),
    });
  }

  private campaign({ number, term: before, log }: Node): void {
    const term = before + 1;
    this.change(number, { role: 'candidate', term, vote: number });
    const rankOf = (terms: readonly number[]): number => 1000 * (terms.at(-1) ?? 0) + terms.length;
    this.broadcast(number, term, (voter) => {
      if ((voter.vote ?? number) !== number && this.mistake !== 'votes-twice') return;
      if (rankOf(log) < rankOf(voter.log) && this.mistake !== 'elects-any-log') return;
      this.change(voter.number, { vote: number });
      this.send(voter.number, number, term, ({ role }) => {
        if (role === 'candidate') this.change(number, { role: 'leader' });
      });
    });
  }

  private lead({ number, term, commit, log: before }: Node, appends: boolean): void {
    const log = appends ? [...before, term] : before;
    this.change(number, { log, ...(appends && this.mistake === 'commits-alone' && { commit: log.length }) });
    const previous = this.prng.chance(0.3) ? 0 : Math.max(0, log.length - this.prng.int(0, 3));
    this.broadcast(number, term, (follower) => {
      this.change(follower.number, { role: 'follower' });
      if (follower.log.length < previous) return;
      const matches = follower.log[previous - 1] === log[previous - 1];
      if (!matches && this.mistake !== 'skips-previous-term') return;
      const hasAll = log.every((entry, at) => at < previous || follower.log[at] === entry);
      const keeps = hasAll && this.mistake !== 'truncates';
      const repeated =
        this.mistake === 'appends-twice' ? log.slice(previous).filter((one) => one === term) : [];
      this.change(follower.number, {
        log: keeps
          ? [...follower.log, ...repeated]
          : [...follower.log.slice(0, previous), ...log.slice(previous)],
        commit: Math.max(follower.commit, commit),
      });
      this.send(follower.number, number, term, (leader) => {
        if (leader.role === 'leader' && log.at(-1) === term)
          this.change(number, { commit: Math.max(leader.commit, log.length) });
      });
    });
  }

  private broadcast(from: number, term: number, handle: (receiver: Node) => void): void {
    for (const { number } of this.nodes) if (number !== from) this.send(from, number, term, handle);
  }

  private send(from: number, to: number, term: number, handle: (receiver: Node) => void): void {
    const deliver = (): void => {
      if (term > this.nodes[to - 1]!.term) this.change(to, { term, role: 'follower', vote: null });
      if (term === this.nodes[to - 1]!.term) handle(this.nodes[to - 1]!);
    };
    this.messages.push({ ends: [from, to], deliver });
  }

  private change(number: number, changes: Partial<Node>): void {
    const node = { ...this.nodes[number - 1]!, ...changes };
    const compacts = node.commit >= node.compacted + 8 && node.commit <= node.log.length;
    this.nodes = this.nodes.with(
      number - 1,
      compacts ? { ...node, compacted: node.commit - (number - 1) } : node,
    );
  }
}
