/** The account that ends a grading, in words. The terminal and the class page show the same one. */
import {
  hasDecision,
  outdoneDecisions,
  overriddenDecisions,
  staleDecisions,
  undecidedItems,
} from '../../harness/contract/decisions.ts';
import type { FinalScore, NotEntered } from '../../harness/contract/enteredMark.ts';
import type { Gradebook, SubmissionGrade } from '../../harness/contract/grading.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import { plural } from '../data/format.ts';
import { headline, legible, visible } from '../data/text.ts';
import { decisionsOf, enteredText } from './decisions.ts';
import { decisionWords } from './decisionWords.ts';
import { contradictionText, scaleText } from './rosterWords.ts';
import { withheldGroups, withheldWords } from './withheld.ts';
import { gradeWords } from './words.ts';

export interface Account {
  readonly title: string;
  readonly totals: readonly string[];
  /** Only lists that have names. The names are sanitised. */
  readonly lists: readonly AccountList[];
}

export interface AccountList {
  readonly label: string;
  readonly names: readonly string[];
  /** What the teacher should do about them. */
  readonly remedy?: string;
  /** Lines to write in the table of decisions. */
  readonly rows?: readonly string[];
  /** It leaves the teacher nothing to look into. */
  readonly isRemark?: true;
}

type List =
  | 'skipped'
  | 'beside'
  | 'ungraded'
  | 'unreadable'
  | 'neverRan'
  | 'cutShort'
  | 'dropped'
  | 'notReturned'
  | 'unmatched'
  | 'missing'
  | 'contradictions'
  | 'ambiguities'
  | NotEntered['why'];

interface Words {
  readonly title: string;
  readonly files: (found: number, leftOver: number) => string;
  readonly submissions: (found: number, graded: number) => string;
  readonly students: (all: number, matched: number, entered: number) => string;
  readonly shard: (number: number, of: number) => string;
  readonly unequal: Pick<AccountList, 'label' | 'remedy'>;
  readonly lists: Readonly<Record<List, string>>;
}

const english: Words = {
  title: 'Reconciliation',
  files: (found, leftOver) =>
    `Files and folders: ${found} found, ${found - leftOver} used, ${leftOver} left over`,
  submissions: (found, graded) => `Submissions: ${found} found, ${graded} graded`,
  students: (all, matched, entered) =>
    `Students: ${all} in the roster, ${matched} matched, ${plural(entered, 'grade')} entered`,
  shard: (number, of) => ` (shard ${number}/${of})`,
  unequal: {
    label: 'The same files got different marks',
    remedy:
      'A mistake such as a race shows only in some runs. Read the report with the lowest mark, and decide which mark they all get',
  },
  lists: {
    skipped: 'Skipped (not submissions)',
    beside: 'Handed in, but not graded',
    ungraded: 'Not graded yet',
    unreadable: 'No points, because the files cannot be used',
    neverRan: 'No points, because the program does not build or start',
    cutShort: 'The mark may be too high, because the search was cut short (the report says why)',
    dropped: 'Earlier grades removed, because their submissions were not in this grading',
    notReturned:
      'Not in moodle-feedback.zip, because the recipient is unknown or in doubt (the reports are in student-reports)',
    unmatched: 'No unique match in the roster for',
    missing: 'No submission from',
    contradictions: 'No grade entered, because the id and the name contradict each other',
    ambiguities: 'No grade entered, because the name can mean several students (rename the folder)',
    withheld: 'No grade entered, because items need a rerun or manual review',
    decision: 'No grade entered, because a decision is in doubt',
    several: 'No grade entered, because the student has submissions with different scores',
    maxima: 'No grade entered, because the maximum scores differ (grade the whole class with one --rubric)',
    scale: "No grade entered, because the column's maximum is unknown (give it with --out-of)",
    'grade-kept': "The roster's own grade was kept (--replace-grades replaces it)",
    'comment-kept': "The roster's own comment was kept, so the feedback is only in the report",
  },
};

const spanish: Words = {
  title: 'Recuento',
  files: (found, leftOver) =>
    `Archivos y carpetas: ${found}; usados: ${found - leftOver}; sobrantes: ${leftOver}`,
  submissions: (found, graded) => `Entregas: ${found}; calificadas: ${graded}`,
  students: (all, matched, entered) =>
    `Estudiantes en la lista: ${all}; con entrega: ${matched}; notas registradas: ${entered}`,
  shard: (number, of) => ` (parte ${number}/${of})`,
  unequal: {
    label: 'Los mismos archivos obtuvieron notas distintas',
    remedy:
      'Un error como una condición de carrera solo aparece en algunas ejecuciones. Lee el informe con la nota más baja y decide qué nota reciben todos',
  },
  lists: {
    skipped: 'Omitidos (no son entregas)',
    beside: 'Entregados, pero no calificados',
    ungraded: 'Aún sin calificar',
    unreadable: 'Sin puntos, porque no se pueden usar los archivos',
    neverRan: 'Sin puntos, porque el programa no compila o no arranca',
    cutShort:
      'La nota puede ser demasiado alta, porque la búsqueda no se completó (el informe indica por qué)',
    dropped: 'Notas anteriores eliminadas, porque sus entregas no estaban en esta evaluación',
    notReturned:
      'Fuera de moodle-feedback.zip, porque el destinatario es desconocido o dudoso (los informes están en student-reports)',
    unmatched: 'Sin coincidencia única en la lista',
    missing: 'Sin entrega',
    contradictions: 'Nota no registrada, porque el identificador y el nombre se contradicen',
    ambiguities: 'Nota no registrada, porque el nombre puede ser de varios estudiantes (renombra la carpeta)',
    withheld: 'Nota no registrada, porque hay criterios por repetir o revisar',
    decision: 'Nota no registrada, porque hay una decisión dudosa',
    several: 'Nota no registrada, porque hay varias entregas con notas distintas',
    maxima:
      'Nota no registrada, porque las notas máximas difieren (califica a toda la clase con una sola --rubric)',
    scale: 'Nota no registrada, porque se desconoce el máximo de la columna (indícalo con --out-of)',
    'grade-kept': 'Se conservó la nota de la lista (--replace-grades la sustituye)',
    'comment-kept': 'Se conservó el comentario de la lista; la retroalimentación está solo en el informe',
  },
};

const nameLengthMax = 200;

/** Files that could not be read have no hash. */
function unreadableText({ name, hash, problem }: SubmissionGrade, language: string): readonly string[] {
  if (hash !== '' || problem === undefined) return [];
  return [`${name} (${headline(localized(problem, language).explanation)})`];
}

/** An undeclared module is named, since it may be one that the course provides and this machine lacks. */
function neverRanText({ name, hash, problem }: SubmissionGrade): readonly string[] {
  if (hash === '' || (problem?.kind !== 'build' && problem?.kind !== 'start')) return [];
  const [, module] = /No module named '([\w.]+)'/.exec(problem.explanation) ?? [];
  return [module === undefined ? name : `${name} (import ${module})`];
}

/** What may make a mark other than the teacher intends: decisions, edits to grades.csv, and mixed versions of the tests. */
function warningsOf(
  { submissions, decisions, reconciliation }: Gradebook,
  language: string,
): readonly AccountList[] {
  const words = decisionWords(language);
  const { versions = [], keptCsv, keptMarks = [] } = reconciliation;
  const removed = decisions?.removed?.map(({ submission, item = 'total' }) => `${submission} (${item})`);
  const named = (idsOf: (grade: SubmissionGrade) => readonly string[]): readonly string[] =>
    submissions.flatMap((grade) => idsOf(grade).map((id) => `${grade.name} (${id})`));
  const lines = (rows: readonly string[]): readonly string[] => rows.map(legible);
  return [
    ...versions.map((names, at) => ({
      label: words.version(at + 1, versions.length),
      names,
      ...(at === versions.length - 1 && { remedy: words.versionRemedy }),
    })),
    ...localized(decisions?.rejected ?? [], language).map(({ row, why, replacements = [] }) => ({
      label: words.rejected(row),
      names: [why],
      rows: lines(replacements),
    })),
    { ...words.stale, names: named(staleDecisions), rows: lines(decisions?.confirmations ?? []) },
    { ...words.outdone, names: named(outdoneDecisions) },
    { ...words.overridden, names: named(overriddenDecisions) },
    { ...words.removed, names: [...new Set(removed)] },
    { label: words.keptMarks, names: keptMarks, isRemark: true },
    { ...words.keptCsv, names: keptCsv === undefined ? [] : [keptCsv] },
  ];
}

/** One sanitised line for each mark that the last command changed, as in `Ana: 3.80 of 5 (76 of 100) → 4.68 of 5 (93.5 of 100)`. */
export function changeLines({ submissions, reconciliation }: Gradebook, language: string): readonly string[] {
  const text = (final: FinalScore | undefined): string => {
    if (final === undefined) return decisionWords(language).waiting;
    const points = gradeWords(language).of(final.score, final.max);
    const entered = enteredText(final, language);
    return entered === undefined ? points : `${entered} (${points})`;
  };
  return (reconciliation.changes ?? []).map(({ submission, before, after }) => {
    const student = submissions.find(({ name }) => name === submission)?.student;
    return `${visible(student ?? submission, nameLengthMax)}: ${text(before)} → ${text(after)}`;
  });
}

export function accountOf(book: Gradebook, language: string): Account {
  const { submissions, shard, missing = [], reconciliation } = book;
  const words = language === 'es' ? spanish : english;
  const { files, leftOver, ungraded, dropped, roster } = reconciliation;
  const notEntered = (wanted: NotEntered['why']): readonly string[] =>
    (roster?.notEntered ?? []).flatMap(({ student, why }) => (why === wanted ? [student] : []));
  const undecided = submissions.filter((grade) => !hasDecision(grade));
  const lists: Readonly<Record<List, readonly string[]>> = {
    ungraded,
    unreadable: undecided.flatMap((grade) => unreadableText(grade, language)),
    neverRan: undecided.flatMap(neverRanText),
    cutShort: submissions
      .filter(
        (grade) => grade.decision === undefined && undecidedItems(grade).some((item) => item.mayBeTooHigh),
      )
      .map(({ name }) => name),
    unmatched: roster?.unmatched ?? [],
    missing,
    contradictions: (roster?.contradictions ?? []).map((one) => contradictionText(one, language)),
    ambiguities: (roster?.ambiguities ?? []).map(
      ({ submission, students }) => `${submission} (${students.join(' / ')})`,
    ),
    withheld: notEntered('withheld'),
    decision: notEntered('decision'),
    several: notEntered('several'),
    maxima: notEntered('maxima'),
    scale: notEntered('scale'),
    'grade-kept': notEntered('grade-kept'),
    'comment-kept': notEntered('comment-kept'),
    notReturned: reconciliation.notReturned ?? [],
    dropped,
    beside: leftOver.flatMap(({ name, owner }) =>
      owner === undefined ? [] : [name.startsWith(owner) ? name : `${owner}/${name}`],
    ),
    skipped: leftOver.flatMap(({ name, owner }) => (owner === undefined ? [name] : [])),
  };
  const withheld = withheldGroups(submissions).map((group) => ({
    ...withheldWords(group, language),
    names: group.submissions,
  }));
  const unequal = (reconciliation.unequal ?? []).map((group) => ({
    ...words.unequal,
    names: submissions
      .filter(({ name }) => group.includes(name))
      .map(({ name, score }) => `${name} (${gradeWords(language).number(score)})`),
  }));
  const others = Object.entries(lists).map(([list, names]) => ({ label: words.lists[list as List], names }));
  const decided = submissions
    .filter(({ isInDoubt }) => isInDoubt !== true)
    .flatMap((grade) => decisionsOf(grade, language)).length;
  const found = reconciliation.submissions;
  return {
    title: words.title,
    totals: [
      ...(files === undefined ? [] : [words.files(files, leftOver.length)]),
      words.submissions(found, submissions.length) + (shard ? words.shard(shard.number, shard.of) : ''),
      ...(roster === undefined ? [] : [words.students(roster.students, roster.matched, roster.entered)]),
      ...(roster?.scale === undefined ? [] : [scaleText(roster.scale, language)]),
      ...(book.decisions === undefined ? [] : [decisionWords(language).applied(decided)]),
    ],
    lists: [...withheld, ...unequal, ...others, ...warningsOf(book, language)]
      .filter(({ names }) => names.length > 0)
      .map((list) => ({ ...list, names: list.names.map((name) => visible(name, nameLengthMax)) })),
  };
}
