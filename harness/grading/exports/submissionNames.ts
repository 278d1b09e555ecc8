/** Finds a submission by what a teacher calls it: its own name, its team's, or its student's name, number or address. */
import { visible } from '../../../reports/data/text.ts';
import { closest } from '../../base/closest.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { platformName, prefixName } from '../submissions/platformNames.ts';
import type { Row } from './cells.ts';
import { groupColumn, idOf, namesIn, type NamedSubmission } from './clues.ts';
import type { MatchedRoster } from './entries.ts';
import { labelOf } from './roster.ts';
import { RowIndex, wordsOf } from './rowIndex.ts';

/** `member`: the name is that of one of several students who share the submission. */
export type NameMatch =
  | { readonly kind: 'whole' | 'member'; readonly submission: string }
  | { readonly kind: 'several'; readonly candidates: readonly string[] }
  | { readonly kind: 'none' };

/** The names of a submission or of a student. A student who handed nothing in still makes a namesake ambiguous. */
interface Entry {
  readonly names: Row;
  readonly kind: 'whole' | 'member' | 'none';
  /** The submission or, if there is none, the student. */
  readonly label: string;
}

/** A word that more submissions share, such as "team", says nothing about which was meant. */
const suggestionsMax = 5;

export class SubmissionNames {
  private readonly exact: readonly string[];
  private readonly entries: readonly Entry[];
  private readonly index: RowIndex;

  constructor(submissions: readonly NamedSubmission[], roster?: MatchedRoster) {
    this.exact = submissions.map(({ name }) => name);
    this.entries = [...submissions.flatMap(ownEntries), ...(roster ? rosterEntries(roster) : [])];
    this.index = new RowIndex(
      this.entries.map(({ names }) => names),
      (names) => names.map(idOf),
    );
  }

  find(name: string): NameMatch {
    if (this.exact.includes(name)) return { kind: 'whole', submission: name };
    const rows = this.index.find(idOf(name));
    const found = this.entries.filter(({ names }) => rows.includes(names));
    if (found.every(({ kind }) => kind === 'none')) return { kind: 'none' };
    const candidates = [...new Set(found.map(({ label }) => label))];
    if (candidates.length > 1) return { kind: 'several', candidates };
    return {
      kind: found.some(({ kind }) => kind === 'whole') ? 'whole' : 'member',
      submission: candidates[0]!,
    };
  }

  /** The submissions that an unknown name may stand for: it lacks some words of theirs, has a word more, or is mistyped. */
  similarTo(name: string): readonly string[] {
    const typed = wordsOf(name);
    const known = this.entries.flatMap(({ names, ...entry }) =>
      names.map((one) => ({ ...entry, words: wordsOf(one) })),
    );
    const overlapping = known.filter(
      ({ words }) => isPartOf(typed, words) || (words.length > 1 && isPartOf(words, typed)),
    );
    // Every number of a class differs by a digit from some other.
    const spellings = known.map(({ words }) => words.join(' ')).filter((one) => !/\d/.test(one));
    const nearest = closest(typed.join(' '), spellings);
    const found =
      overlapping.length > 0 ? overlapping : known.filter(({ words }) => words.join(' ') === nearest);
    const labels = [...new Set(found.filter(({ kind }) => kind !== 'none').map(({ label }) => label))];
    return labels.length <= suggestionsMax ? labels : [];
  }
}

function isPartOf(words: readonly string[], all: readonly string[]): boolean {
  return words.length > 0 && words.every((word) => all.includes(word));
}

function ownEntries({ name: label, submitters = [] }: NamedSubmission): readonly Entry[] {
  const parsed = platformName(label) ?? prefixName(label);
  const kind = submitters.length > 1 ? 'member' : 'whole';
  return [
    { label, kind: 'whole', names: parsed ? [label, parsed.prefix, parsed.person] : [label] },
    { label, kind, names: submitters.flatMap(({ name, id, email }) => [name, id, email]) },
  ];
}

function rosterEntries({ roster, matched, columns }: MatchedRoster): readonly Entry[] {
  const group = groupColumn(roster);
  const handedIn = [...matched.submissionsOf.values()].flat();
  return roster.rows.flatMap((row): readonly Entry[] => {
    const student = labelOf(roster, row);
    const personal = row.filter((_, at) => ![group, columns.grade, columns.feedback].includes(at));
    // A short number is more likely an earlier grade than an id.
    const names = [student, ...namesIn(personal).filter((name) => /\p{L}|\d{4}/u.test(name))];
    const own = matched.submissionsOf.get(row);
    if (own === undefined) return [{ label: student, kind: 'none', names }];
    return own.flatMap((label) => [
      { label, kind: handedIn.filter((one) => one === label).length > 1 ? 'member' : 'whole', names },
      { label, kind: 'whole', names: [row[group] ?? ''] },
    ]);
  });
}

/**
 * Resolves the comma-separated list of `--only`. Names may contain commas, so the longest match wins, but a submission's
 * exact name comes first: `ana,bo` must not be taken for the team `ana-bo`. Throws UsageError.
 */
export function selectByName<T extends NamedSubmission>(
  list: string,
  submissions: readonly T[],
  roster?: MatchedRoster,
): readonly T[] {
  const names = new SubmissionNames(submissions, roster);
  const all = submissions.map(({ name }) => name);
  const listed = (some: readonly string[]): string => some.map((one) => visible(one, 200)).join('; ');
  const parts = list.split(',');
  const chosen: T[] = [];
  while (parts.length > 0) {
    const readings = parts.map((_, at) =>
      parts
        .slice(0, at + 1)
        .join(',')
        .trim(),
    );
    const name =
      readings.findLast((one) => all.includes(one)) ??
      readings.findLast((one) => names.find(one).kind !== 'none') ??
      readings[0]!;
    const found = names.find(name);
    if (found.kind === 'several')
      throw new UsageError(message('names.ambiguous', { name, names: listed(found.candidates) }));
    const source = submissions.find((one) => found.kind !== 'none' && one.name === found.submission);
    if (source === undefined)
      throw new UsageError(message('no-such-submission', { name, names: listed(all) }));
    chosen.push(source);
    parts.splice(0, readings.indexOf(name) + 1);
  }
  return chosen;
}
