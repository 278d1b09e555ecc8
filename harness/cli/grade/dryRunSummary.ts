/** Prints a dry run for the terminal, in 80 columns. */
import { plural } from '../../../reports/data/format.ts';
import { headline, truncated } from '../../../reports/data/text.ts';
import { accountOf } from '../../../reports/grade/reconciliation.ts';
import { scaleText } from '../../../reports/grade/rosterWords.ts';
import { toolLabel } from '../../contract/grading.ts';
import type { DryRun, SubmissionPreview } from '../../grading/index.ts';
import { formatRange } from '../workProgress.ts';
import { plannedRange } from './timeLeft.ts';
import { commandStart, widthOf } from '../wrap.ts';

const columns = 80;
/** A longer file name has its owner on the next line. */
const fileColumnsMax = 46;
const reasonLengthMax = 300;

const english = {
  title: 'Dry run: no program was run, and no grade was entered.',
  nobody: 'nobody in the roster',
  program: 'program in',
  replaced: 'the overlay replaces',
  withheld: 'would be withheld',
  zero: 'would earn nothing',
  otherUnit: (name: string, unit: string): string =>
    `${name} may be for another assignment: its submission.json has the name "${unit}"`,
  toolchain: 'Toolchain',
  unmet: 'would have any lost points withheld',
  lacks: 'Missing on this machine:',
  nothingLacks: 'No missing packages were found.',
  kinds: { tool: 'command', python: 'Python package', npm: 'npm package' },
  found: (found: number, selected: number): string => `Submissions: ${found} found, ${selected} to grade`,
  students: (all: number, matched: number): string => `Students: ${all} in the roster, ${matched} matched`,
  maxima: (maxima: readonly number[]): string => `Rubric: ${maxima.join(' or ')} points`,
  kept: "The roster's own grade would be kept (--replace-grades replaces it)",
  dropped: 'Earlier grades that would be removed, because their submissions are not in this grading',
  time: (time: string, jobs: number): string => `Estimated time: about ${time} with ${plural(jobs, 'job')}`,
};

const spanish: typeof english = {
  title: 'Ensayo: no se ejecutó ningún programa ni se registró ninguna nota.',
  nobody: 'nadie de la lista',
  program: 'programa en',
  replaced: '"overlay" sustituye',
  withheld: 'quedaría pendiente',
  zero: 'no puntuaría',
  otherUnit: (name, unit) =>
    `${name} puede ser de otra práctica: su submission.json tiene el nombre "${unit}"`,
  toolchain: 'Herramientas',
  unmet: 'tendría pendientes los puntos que perdiera',
  lacks: 'Falta en esta máquina:',
  nothingLacks: 'No se encontró ningún paquete que falte.',
  kinds: { tool: 'comando', python: 'paquete de Python', npm: 'paquete de npm' },
  found: (found, selected) => `Entregas: ${found}; por calificar: ${selected}`,
  students: (all, matched) => `Estudiantes en la lista: ${all}; con entrega: ${matched}`,
  maxima: (maxima) => `Rúbrica: ${maxima.join(' o ')} puntos`,
  kept: 'Se conservaría la nota de la lista (--replace-grades la sustituye)',
  dropped: 'Notas anteriores que se eliminarían, porque sus entregas no están en esta evaluación',
  time: (time, jobs) =>
    `Tiempo estimado: ${time} con ${jobs} ${jobs === 1 ? 'entrega' : 'entregas'} a la vez`,
};

const wordsIn = (language: string): typeof english => (language === 'es' ? spanish : english);

/** What needs attention comes last, where a long class does not push it off the screen. */
export function dryRunSummary(run: DryRun, language: string): string {
  const words = wordsIn(language);
  const sections = [
    ownerLines(run, language),
    run.submissions.flatMap((one) => problemLines(one, language)),
    run.submissions.flatMap(({ name, otherUnits }) =>
      otherUnits.flatMap((unit) => wrapped(words.otherUnit(name, unit))),
    ),
    toolchainLines(run, language),
    packageLines(run, language),
    accountLines(run, language),
    [...wrapped(words.time(formatRange(plannedRange(run.estimatedSeconds)), run.jobs)), words.title],
  ];
  return `${sections
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

function ownerLines({ submissions, reconciliation }: DryRun, language: string): readonly string[] {
  const words = wordsIn(language);
  const filesOf = ({ files }: SubmissionPreview): string => truncated(files.join(', '), Infinity);
  const widths = submissions.map((one) => widthOf(filesOf(one)));
  const width = Math.max(0, ...widths.filter((one) => one <= fileColumnsMax));
  return submissions.flatMap((one, at) => {
    const files = filesOf(one);
    const unowned = reconciliation.roster === undefined ? one.name : words.nobody;
    const owner = truncated(`→ ${one.students.join('; ') || unowned}`, Infinity);
    const line = `${files}${' '.repeat(Math.max(0, width - widths[at]!))}  ${owner}`;
    const nested = one.programs.filter((folder) => folder !== '.');
    return [
      ...(widthOf(line) <= columns ? [line] : [...wrapped(files), ...wrapped(owner, '    ')]),
      ...(nested.length === 0 ? [] : wrapped(`${words.program} ${nested.join(', ')}`, '    ')),
      ...(one.replaced.length === 0 ? [] : wrapped(`${words.replaced} ${one.replaced.join(', ')}`, '    ')),
    ];
  });
}

function problemLines({ name, problems, programs }: SubmissionPreview, language: string): readonly string[] {
  const words = wordsIn(language);
  return problems.flatMap(({ isWithheld, why, items }) => {
    const subject = programs.length === 0 && problems.length === 1 ? name : `${name} (${items.join(', ')})`;
    const text = headline(why);
    // A command stays whole, so that it can be pasted.
    const end = commandStart.exec(text)?.index ?? text.length;
    const reason = truncated(text.slice(0, end), reasonLengthMax);
    const lines = wrapped(`${subject} ${isWithheld ? words.withheld : words.zero}: ${reason}`);
    return end === text.length ? lines : [...lines, `  ${truncated(text.slice(end), Infinity)}`];
  });
}

function toolchainLines({ submissions }: DryRun, language: string): readonly string[] {
  const words = wordsIn(language);
  const labels = new Set(submissions.flatMap(({ toolchain }) => toolchain.map(toolLabel)));
  if (labels.size === 0) return [];
  const unmet = submissions.flatMap(({ name, unmetVersions }) =>
    unmetVersions.flatMap((why) => wrapped(`${name} ${words.unmet}: ${why}`, '  ')),
  );
  return [...wrapped(`${words.toolchain}: ${[...labels].sort().join(', ')}`), ...unmet];
}

function packageLines({ submissions }: DryRun, language: string): readonly string[] {
  const words = wordsIn(language);
  const users = new Map<string, Set<string>>();
  for (const { name, missingPackages } of submissions)
    for (const missing of missingPackages) {
      const label = `${missing.name} (${words.kinds[missing.kind]})`;
      users.set(label, (users.get(label) ?? new Set<string>()).add(name));
    }
  if (users.size === 0) return [words.nothingLacks];
  return [
    words.lacks,
    ...[...users].flatMap(([label, names]) => wrapped(`${label}: ${[...names].join('; ')}`, '  ')),
  ];
}

function accountLines(
  { submissions, reconciliation, alreadyGraded }: DryRun,
  language: string,
): readonly string[] {
  const words = wordsIn(language);
  const { roster, dropped } = reconciliation;
  const maxima = [...new Set(submissions.map(({ max }) => max))].sort((one, other) => one - other);
  const totals = [
    words.found(reconciliation.submissions, submissions.length),
    ...(maxima.length === 0 ? [] : [words.maxima(maxima)]),
    ...(roster === undefined ? [] : [words.students(roster.students, roster.matched)]),
    ...(roster?.scale === undefined ? [] : [scaleText(roster.scale, language)]),
  ];
  const ungraded = {
    version: 1,
    release: '',
    sandbox: '',
    submissions: [],
    missing: roster?.missing ?? [],
  } as const;
  const lists = [
    ...accountOf({ ...ungraded, reconciliation: { ...reconciliation, dropped: [] } }, language).lists,
    { label: words.kept, names: alreadyGraded },
    { label: words.dropped, names: dropped },
  ];
  return [
    ...totals.flatMap((line) => wrapped(line)),
    ...lists
      .filter(({ names }) => names.length > 0)
      .flatMap(({ label, names }) => wrapped(`${label}: ${names.join('; ')}`, '  ')),
  ];
}

/** Sanitises the text, and breaks it at spaces where it can. Later lines are indented further. */
export function wrapped(text: string, indent = ''): readonly string[] {
  const lines: string[] = [];
  const hanging = `${indent}  `;
  let line = indent;
  const endLine = (): void => {
    lines.push(line.trimEnd());
    line = hanging;
  };
  for (const word of truncated(text, Infinity).split(' ')) {
    if (line.trim() !== '' && widthOf(line + word) > columns) endLine();
    for (const character of word) {
      if (widthOf(line + character) > columns) endLine();
      line += character;
    }
    line += ' ';
  }
  endLine();
  return lines;
}
