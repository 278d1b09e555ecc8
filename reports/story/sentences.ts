/**
 * The text of a verdict in one language. Each language is one file, and the compiler reports any missing sentence.
 * Sentences have no final full stop. Names of nodes and keys are not translated. Values come from the system
 * under test, so callers must sanitise the result (data/text.ts).
 */
import type { BreakpointHit } from '../../harness/contract/breakpoint.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Band } from '../data/bands.ts';
import type { LostUpdate } from '../messages/lostUpdate.ts';
import type { Cause } from './causeNames.ts';
import type { Clause } from './clauses.ts';
import type { Architecture } from './context.ts';
import type { TestStep } from './steps.ts';
import type { Observation, OtherWitness, Witness } from './witness.ts';

/**
 * `isolated` is a partition that leaves the node in a minority, `unsynced` a power loss that destroyed data, and `exited`
 * a node that exited unexpectedly.
 */
export type DescribedFault =
  | 'isolated'
  | 'partition'
  | 'kill'
  | 'pause'
  | 'stop'
  | 'restart-all'
  | 'membership'
  | 'rejoin-empty'
  | 'slow'
  | 'flaky'
  | 'clock'
  | 'disk'
  | 'unsynced'
  | 'exited'
  | 'held down'
  /** On the links to another role, whose nodes replace `{peers}`. */
  | `${'partition' | 'slow' | 'flaky'}-link`;

/**
 * Phrases whose subject is a node: while a fault is active (`was down`), when it starts (`was killed`), and after a
 * restart.
 */
export type FaultPhrases = readonly [state: string, start: string, restart?: string];

/** A fault in relation to an operation of the witness. */
export interface FaultSentence {
  readonly node: string;
  readonly templates: FaultPhrases;
  readonly when: 'during' | 'before' | 'after';
  readonly gapMs: number;
  readonly subject: Observation;
  /** Whether the subject is the culprit, which the previous sentence describes. */
  readonly isBlamed: boolean;
}

/** Text that may depend on the architecture of the system. */
export type ByArchitecture =
  | string
  | (Readonly<Partial<Record<Architecture, string>>> & { readonly any: string });

export type Described = Exclude<Witness, { kind: 'other' }>;

/** The standard English names of the anomalies that a witness describes. */
export type WitnessName =
  | 'stale read'
  | 'lost write'
  | 'counter too low'
  | 'counter too high'
  | 'replicas diverged'
  | 'garbage read'
  | 'read of siblings'
  | 'aborted read'
  | 'request too slow'
  | 'request failed'
  | 'replica not repaired'
  | 'request not rejected';

export interface Sentences {
  readonly language: Language;
  readonly anomalyName: (name: WitnessName) => string;
  readonly headline: {
    readonly clean: (operations: number, guarantees: readonly string[]) => string;
    readonly unknown: (why?: string) => string;
    /** For a program that did not start, or did not understand the requests. */
    readonly unchecked: () => string;
    readonly violated: () => string;
    /**
     * E.g. `Not linearizable: stale read on k8`. `anomaly` is undefined if it adds nothing to
     * the guarantee.
     */
    readonly violation: (guarantee: string, anomaly: string | undefined, key: string | undefined) => string;
    readonly afterPowerLoss: (headline: string, nodes: readonly string[]) => string;
  };
  readonly witness: (witness: Described) => string;
  /** Quotes the error with which a node responded. */
  readonly response: (error: string) => string;
  /** Describes any other anomaly, given the checker's own explanation. */
  readonly other: (witness: OtherWitness, explanation: string) => string;
  readonly faults: Readonly<Record<DescribedFault, FaultPhrases>>;
  readonly fault: (fault: FaultSentence) => string;
  /** Lists faults with their nodes and times, and counts the `omitted` ones. */
  readonly overlapping: (faults: readonly Band[], omitted: number) => string;
  readonly breakpoint: (hit: BreakpointHit) => string;
  /** One clause for each fact about a value's way through the messages. */
  readonly clause: (clause: Clause) => string;
  readonly lostUpdate: (update: LostUpdate) => string;
  /** What a directed test did, and the mistake that it looks for. */
  readonly test: (name: string, steps: readonly TestStep[], mistake: string | undefined) => string;
  readonly causes: Readonly<Record<Cause, { readonly cause: ByArchitecture; readonly fix: ByArchitecture }>>;
  /** States whether a database promises the violated guarantee, with the reason from its definition. */
  readonly promised: (isPromised: boolean, because: string) => string;
  readonly labels: Readonly<
    Record<'cause' | 'faults' | 'fix' | 'guarantee' | 'promised' | 'steps' | 'test', string>
  >;
  /** A one-line definition of each guarantee, for readers who do not know it by name. */
  readonly guarantees: Readonly<Record<Guarantee, string>>;
}
