/**
 * Groups subjects into r × w planes if r and w were swept: one plane per model and per setting of the other swept
 * options.
 */
import type { Mode } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { protocolOf } from '../../harness/decision/findings.ts';
import { visible } from '../data/text.ts';
import { msAt, responseOf } from './tail.ts';
import type { SubjectView } from './view.ts';
import { answerWords } from './words/answer.ts';
import { gridWords } from './words/grid.ts';

export interface Plane {
  /** `n=3` or `ABD`; empty when only r and w were swept. */
  readonly name: string;
  readonly rs: readonly number[];
  readonly ws: readonly number[];
  readonly subjects: readonly SubjectView[];
  /** The replication factor. */
  readonly n: number;
}

/** Null unless the subjects form a grid of quorum sizes. */
export function planesOf(subjects: readonly SubjectView[]): readonly Plane[] | null {
  const groups = new Map<string, SubjectView[]>();
  const requested = subjects.filter(({ results }) => !results.subject.isAlternative);
  const models = new Set(requested.map(({ results }) => results.subject.model));
  for (const subject of requested) {
    if (sizeOf(subject, 'r') === null || sizeOf(subject, 'w') === null) return null;
    const { model, swept } = subject.results.subject;
    const others = Object.entries(swept).filter(([name]) => name !== 'r' && name !== 'w');
    const name = [
      ...(subject.protocol === null ? [] : [subject.protocol]),
      ...(models.size > 1 ? [model] : []),
      ...others.map(([option, value]) => `${option}=${value}`),
    ].join(' ');
    groups.set(name, [...(groups.get(name) ?? []), subject]);
  }
  const planes = [...groups].map(([name, members]) => planeOf(name, members));
  // With several placements, a cell would have to show them all.
  if (planes.some((plane) => plane.subjects.length > plane.rs.length * plane.ws.length)) return null;
  // A large cluster's grid is pruned to little more than its diagonal.
  if (planes.some((plane) => 3 * plane.subjects.length < plane.rs.length * plane.ws.length)) return null;
  return planes.some(({ rs, ws }) => rs.length > 1 && ws.length > 1) ? planes : null;
}

function planeOf(name: string, subjects: readonly SubjectView[]): Plane {
  const sizes = (option: 'r' | 'w'): number[] =>
    [...new Set(subjects.map((subject) => sizeOf(subject, option) ?? 0))].sort((a, b) => a - b);
  const [first] = subjects;
  return {
    name: visible(name, 80),
    rs: sizes('r'),
    ws: sizes('w'),
    subjects,
    n: first ? replicasOf(first) : 0,
  };
}

/** The protocol or else the model, with the swept options other than sizes: `ABD`, `raft reads=lease`. */
export function familyOf({ results: { subject } }: SubjectView): string {
  const others = Object.entries(subject.swept).filter(
    ([name, value]) => !['r', 'w', 'nodes'].includes(name) && !(name === 'n' && value === subject.nodes),
  );
  return visible(
    [protocolOf(subject) ?? subject.model, ...others.map((pair) => pair.join('='))].join(' '),
    80,
  );
}

/** Whether most of a plane has latencies from this mode. Real processes may have measured only one or two of its cells. */
export function isCovered({ subjects }: Plane, mode: Mode): boolean {
  return (
    2 * subjects.filter(({ results }) => msAt(responseOf(results[mode], 'all'), 50)).length > subjects.length
  );
}

/** `ABD, 3 nodes` */
export function titleOf({ subjects: [first] }: Plane, language: Language): string {
  return `${familyOf(first!)}, ${answerWords[language].nodes(first!.results.subject.nodes)}`;
}

/** For each plane, how the ids and file names of its charts end: `-abd-3-nodes`. */
export function idsOf(planes: readonly Plane[]): readonly string[] {
  const ids = planes.map((plane) => `-${titleOf(plane, 'en')}`.toLowerCase().replace(/[^a-z\d]+/g, '-'));
  return ids.map((id, at) => (ids.indexOf(id) === at ? id : `${id}-${at + 1}`));
}

/** `r` or `w`, if it was swept as a number. */
export function sizeOf({ results }: SubjectView, option: 'r' | 'w'): number | null {
  const value = results.subject.swept[option];
  return typeof value === 'number' ? value : null;
}

export function replicasOf({ results: { subject } }: SubjectView): number {
  const n = subject.swept['n'] ?? subject.options['n'];
  return typeof n === 'number' && n > 0 ? n : subject.nodes;
}

/** `2 of 3` or `all 3`, with non-breaking spaces. */
export function formatQuorum(size: number, n: number, language: Language): string {
  const words = gridWords[language];
  return size === n ? words.allReplicas(n) : words.someReplicas(size, n);
}

export function subjectAt(plane: Plane, r: number, w: number): SubjectView | undefined {
  return plane.subjects.find((subject) => sizeOf(subject, 'r') === r && sizeOf(subject, 'w') === w);
}

/**
 * True with the quorum store's default options, whose two extra phases make it linearizable. Textbooks often omit
 * both.
 */
export function isAbd({ results: { subject } }: SubjectView): boolean {
  return protocolOf(subject) === 'ABD';
}
