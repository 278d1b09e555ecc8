/** What the history records of an edge case (generator/edgeCase.ts) that contradicted the spec. */
import type { Json } from '../base/json.ts';
import type { Guarantee } from './guarantee.ts';

export const edgeCaseNames = [
  'repeated-value',
  'added-again',
  'cas-on-missing-key',
  'cas-from-null',
  'release-by-another',
  'transfer-to-self',
] as const;
export type EdgeCaseName = (typeof edgeCaseNames)[number];

/** A guarantee, or `own`: a node's responses reflect the writes that it has acknowledged itself. */
export type EdgeCasePremise = Guarantee | 'own';

/** An operation that had a definite outcome. */
export type PlayedStep = {
  readonly f: string;
  readonly value: Json;
  readonly node: string;
  /** Absent if it failed. */
  readonly result?: Json;
  /** It had to change nothing, whatever it returned. */
  readonly isInert?: true;
};

/** The value of an `edgeCaseEvent`. Its steps ran one after another, and nothing else used their key. */
export type PlayedCase = {
  readonly name: EdgeCaseName;
  readonly definedBy: readonly EdgeCasePremise[];
  readonly spec: string;
  readonly key?: string;
  readonly steps: readonly PlayedStep[];
  /** Set if a wrong read was repeated for this long. Only the last attempt of each is a step. */
  readonly waitedMs?: number;
};
