/**
 * Raft's invariants on what nodes report having done. Unlike a variable, an applied command or a sent vote cannot be taken back,
 * so one sample proves it, and it still counts after a restart.
 */
import type { NodeId } from '../../base/ids.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import type { RaftActions } from '../../contract/state.ts';
import type { InvariantName } from './finding.ts';

type Sample = RaftActions & { readonly node: NodeId; readonly timeNs: number };

const shownLengthMax = 100;

export class ActionCheck {
  /** The invariants that the samples could have broken. */
  readonly checked = new Set<InvariantName>();
  /** The first violation of each invariant. */
  readonly failures: InternalFailure[] = [];
  /** The first command seen at each index. */
  private readonly commands = new Map<number, { readonly node: NodeId; readonly command: string }>();
  /** The first candidate of each node in each term. */
  private readonly candidates = new Map<`${NodeId} ${number}`, string>();

  add(sample: Sample): void {
    for (const { index, command } of sample.applied ?? []) this.checkCommand(sample, index, command);
    for (const { term, candidate } of sample.votes ?? []) this.checkVote(sample, term, candidate);
    this.checkMajority(sample);
    this.checkSnapshot(sample);
  }

  private checkCommand(sample: Sample, index: number, command: string): void {
    const first = this.commands.get(index) ?? { node: sample.node, command };
    this.commands.set(index, first);
    if (first.node !== sample.node) this.checked.add('state-machine-safety');
    if (first.command === command) return;
    const explanation = message('applied-commands-differ', {
      node: first.node,
      command: abridged(first.command),
      index,
      otherNode: sample.node,
      otherCommand: abridged(command),
    });
    this.fail('state-machine-safety', sample, explanation);
  }

  private checkVote(sample: Sample, term: number, candidate: string): void {
    const { node } = sample;
    const first = this.candidates.get(`${node} ${term}`) ?? candidate;
    this.candidates.set(`${node} ${term}`, first);
    this.checked.add('one-vote-per-term');
    if (first === candidate) return;
    const explanation = message('voted-twice', { node, candidate: first, term, otherCandidate: candidate });
    this.fail('one-vote-per-term', sample, explanation);
  }

  private checkMajority(sample: Sample): void {
    const { node, led } = sample;
    if (led === undefined) return;
    this.checked.add('elected-by-majority');
    if (2 * led.votes <= led.nodes)
      this.fail('elected-by-majority', sample, message('led-without-majority', { node, ...led }));
  }

  private checkSnapshot(sample: Sample): void {
    const { node, restored } = sample;
    if (restored === undefined) return;
    this.checked.add('monotonic-apply');
    if (restored.index < restored.after)
      this.fail('monotonic-apply', sample, message('restored-backwards', { node, ...restored }));
  }

  private fail(kind: InvariantName, { node, timeNs }: Sample, explanation: Phrase): void {
    if (this.failures.every((failure) => failure.kind !== kind))
      this.failures.push(withCoded({ kind, node, timeNs, explanation }));
  }
}

function abridged(command: string): string {
  return command.length > shownLengthMax ? `${command.slice(0, shownLengthMax)}…` : command;
}
