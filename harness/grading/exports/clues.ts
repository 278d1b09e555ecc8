/** Reads whom a submission may belong to: from its name, or from what its platform says about it. */
import type { Submitter } from '../../contract/grading.ts';
import { platformName, prefixName, type PlatformName } from '../submissions/platformNames.ts';
import { assignmentPrefix, ownerReadings } from './classroom.ts';
import type { Row } from './cells.ts';
import { githubColumn, type ClassRoster } from './roster.ts';
import { RowIndex } from './rowIndex.ts';

export interface NamedSubmission {
  readonly name: string;
  readonly submitters?: readonly Submitter[] | undefined;
}

/** What is known about one student or group that handed in a submission. */
export interface Clues {
  readonly submission: string;
  readonly submitter?: Submitter;
  readonly parsed?: PlatformName | undefined;
  /** Numbers and email addresses that may identify a student, as `idOf` writes them. */
  readonly ids: readonly string[];
  /** The names that it may contain. */
  readonly names: readonly string[];
  /** The rows that have each of those, the likeliest name first. */
  readonly named: readonly (readonly Row[])[];
  /** The members of the one group that it is named after. */
  readonly members: readonly Row[];
  /** If its name can be read in two ways that point to different students: all of those. */
  readonly rivals?: readonly Row[];
}

const groupName =
  /^(group|team|grupo|equipo|gruppe|groupe|gruppo|groep|grupp?|grupa|skupina|ryhmä|группа)([ _]?name)?$/iu;

/** The column of groups, or -1. */
export function groupColumn({ columns }: ClassRoster): number {
  return columns.findIndex((column) => groupName.test(column.trim()));
}

/** Spreadsheets drop the leading zeros of a number, and data tools append `.0`. */
export function idOf(text: string): string {
  return text
    .trim()
    .toLowerCase()
    .replace(/^'?0*(\d+?)(\.0)?$/, '$1');
}

export class ClueReader {
  /** The column of groups, or -1. */
  readonly group: number;
  readonly students: RowIndex;
  private readonly roster: ClassRoster;
  private readonly submissions: readonly NamedSubmission[];
  private readonly groups: RowIndex;
  /** The column of GitHub logins, or -1. */
  private readonly login: number;
  private readonly prefix: string | undefined;

  constructor(roster: ClassRoster, submissions: readonly NamedSubmission[]) {
    const { rows } = roster;
    this.roster = roster;
    this.submissions = submissions;
    this.group = groupColumn(roster);
    this.login = githubColumn(roster);
    this.students = new RowIndex(rows, namesIn);
    this.groups = new RowIndex(rows, (row) => [row[this.group] ?? '']);
    // Without logins to compare, the first name in a lone `ana-lee` must not pass for an assignment.
    this.prefix = assignmentPrefix(
      submissions.map(({ name }) => name),
      (rest) => ownerReadings(rest).some((name) => this.holdersOf(name).length > 0),
      this.login < 0 ? 2 : 1,
    );
  }

  all(): readonly Clues[] {
    return this.submissions.flatMap(
      ({ name, submitters }) => submitters?.map((one) => this.ofSubmitter(name, one)) ?? this.ofName(name),
    );
  }

  private ofSubmitter(submission: string, submitter: Submitter): Clues {
    const { name, id, email } = submitter;
    return {
      submission,
      submitter,
      ids: [id, email].map(idOf).filter((one) => one !== ''),
      names: [name],
      named: [name, email.replace(/@.*/s, '')].map((one) => this.students.find(one)),
      members: [],
    };
  }

  private ofName(submission: string): Clues {
    const parsed = this.parse(submission);
    const parts = submission.split('_');
    // In Canvas file names, the second number is a file id, which may equal another student's id.
    const numbers =
      parsed?.platform === undefined
        ? parts.filter((part) => /^\d{3,}$/.test(part))
        : [parsed.id].filter((id) => id !== '');
    const person = parsed === undefined ? [] : [parsed.person];
    const first = parts.length > 2 || numbers.length > 0 ? parts.slice(0, 1) : [];
    const names = [submission, ...person, ...first].filter(
      (name) => /\p{L}/u.test(name) || name === submission,
    );
    const { prefix } = this;
    const owner =
      prefix !== undefined && submission.startsWith(prefix)
        ? ownerReadings(submission.slice(prefix.length))
        : [];
    const groups = [submission, ...person, ...owner].map((name) => this.membersOf(name));
    return {
      submission,
      parsed,
      ids: numbers.map(idOf),
      names,
      named: [
        ...[submission, ...owner].map((name) => this.ownersOf(name)),
        ...names.map((name) => this.students.find(name)),
      ],
      members: groups.find(({ length }) => length > 0) ?? [],
      rivals: this.rivalsAmong(owner),
    };
  }

  private rivalsAmong(readings: readonly string[]): readonly Row[] {
    const found = readings.map((name) => this.holdersOf(name)).filter(({ length }) => length > 0);
    const all = [...new Set(found.flat())];
    return found.some(({ length }) => length < all.length) ? all : [];
  }

  private holdersOf(name: string): readonly Row[] {
    const members = this.membersOf(name);
    return members.length > 0 ? members : this.ownersOf(name);
  }

  /** A start that several submissions share and no student has, as in `cs_425_1001_lab`, is a course and not Canvas's. */
  private parse(submission: string): PlatformName | undefined {
    const parsed = platformName(submission) ?? prefixName(submission);
    if (parsed?.platform !== 'canvas') return parsed;
    const { prefix, person, id } = parsed;
    const sharing = this.submissions.filter(({ name }) =>
      name.toLowerCase().startsWith(`${prefix.toLowerCase()}_`),
    );
    if (sharing.length < 2 || 2 * sharing.length <= this.submissions.length) return parsed;
    const isKnown = [person, id].some((name) => this.students.find(name).length === 1);
    return isKnown || this.membersOf(person).length > 0 ? parsed : undefined;
  }

  /** Logins that differ only in their hyphens are different accounts. */
  private ownersOf(name: string): readonly Row[] {
    if (this.login >= 0)
      return this.roster.rows.filter((row) => row[this.login]?.trim().toLowerCase() === name.toLowerCase());
    // The number in `team-12` is too short for an id, and may equal someone's earlier grade.
    return /^\d{1,2}$/.test(name) ? [] : this.students.find(name);
  }

  /** Empty if the name fits several groups equally well. */
  private membersOf(name: string): readonly Row[] {
    const rows = this.groups.find(name);
    const groups = new Set(rows.map((row) => row[this.group]?.trim().toLowerCase()));
    return groups.size === 1 ? rows : [];
  }
}

/**
 * Strings that may identify a row: any cell, two adjacent cells (first and last name), or the local part of an email
 * address.
 */
export function namesIn(row: Row): readonly string[] {
  const cells = row.filter((cell) => /[\p{L}\d]{2}/u.test(cell));
  const pairs = cells.slice(1).map((cell, at) => `${cells[at]} ${cell}`);
  const addresses = cells.flatMap((cell) => /^([^@\s]+)@/.exec(cell.trim())?.[1] ?? []);
  return [...cells, ...pairs, ...addresses];
}
