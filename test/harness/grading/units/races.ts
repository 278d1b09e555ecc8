/**
 * Enumerates races. Each locked section of a program in Python or Go gives one mutant without the lock. If it has two statements, it
 * gives another that releases the lock and retakes it between them. Many are harmless, which only reading can tell.
 */
import { createPrng } from '../../../../harness/base/prng.ts';
import type { Sources } from '../../../../harness/grading/catalogue/edits.ts';
import { unitSources, type UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { pythonStatements } from '../../../../harness/grading/mutants/pythonStatements.ts';
import { builtInUnitFolder, unitNames } from '../../../../harness/grading/units/index.ts';
import { otherPrograms } from './otherPrograms.ts';

/** Lines count from 0. */
interface Section {
  /** The line that takes the lock. */
  readonly line: number;
  /** The file without that lock. */
  readonly unlocked: string;
  /** The lines on which its statements start. */
  readonly statements: readonly number[];
  /** The statements that release the lock and retake it. */
  readonly gap: readonly string[];
}

export interface Race extends UnitProgram {
  readonly unit: string;
}

/** The races of the solutions and of the other programs, in a seeded order. */
export function allRaces(): readonly Race[] {
  const races = unitNames.flatMap((unit) =>
    [{ name: 'solution', sources: unitSources(builtInUnitFolder(unit), 'solution') }, ...otherPrograms(unit)]
      .flatMap(({ name, sources }) => racesIn(sources, `${unit}-${name}`))
      .map((race) => ({ ...race, unit })),
  );
  return createPrng('races').shuffle(races);
}

/** A name ends in the line of the lock, and for a split in that of the statement after the gap. They count from 1. */
export function racesIn(sources: Sources, prefix: string): readonly UnitProgram[] {
  return Object.entries(sources).flatMap(([file, text]) =>
    sectionsIn(file, text).flatMap(({ line, unlocked, statements, gap }) => {
      const name = `${prefix}-${file.split('.')[0]}-${line + 1}`;
      const without = { name: `${name}-unlocked`, sources: { ...sources, [file]: unlocked } };
      if (statements.length < 2) return [without];
      const at = createPrng(name).pick(statements.slice(1));
      const lines = text.split('\n');
      const inserted = gap.map((statement) => indentationOf(lines[at]!) + statement);
      const split = lines.toSpliced(at, 0, ...inserted).join('\n');
      return [without, { name: `${name}-split-${at + 1}`, sources: { ...sources, [file]: split } }];
    }),
  );
}

function sectionsIn(file: string, text: string): readonly Section[] {
  if (file.endsWith('.go')) return goSections(text);
  return file.endsWith('.py') ? pythonSections(text) : [];
}

/** A condition throws if it is used without its lock. This one takes it for just that call, so that the mutant is a race and no crash. */
const lenientCondition = `

class LenientCondition(threading.Condition):
    def notify(self, n=1):
        with self:
            super().notify(n)

    def notify_all(self):
        with self:
            super().notify_all()

    def wait_for(self, predicate, timeout=None):
        with self:
            return super().wait_for(predicate, timeout)

`;

function pythonSections(text: string): readonly Section[] {
  const lines = text.split('\n');
  const kinds = new Map(
    text.matchAll(/(\w+) = threading\.(Lock|Condition)\(\)/g).map(([, name, kind]) => [name, kind]),
  );
  const starts = pythonStatements(text)
    .map(({ tokens }) => tokens[0]!)
    .filter(({ text: word }) => !['elif', 'else', 'except', 'finally'].includes(word))
    .map(({ start }) => text.slice(0, start).split('\n').length - 1);
  return lines.flatMap((head, line) => {
    const [, lock, name] = /^ *with ((?:\w+\.)*(\w+)):$/.exec(head) ?? [];
    if (!kinds.has(name)) return [];
    const later = starts.filter((start) => start > line);
    const end = later.find((start) => indentationOf(lines[start]!) <= indentationOf(head)) ?? lines.length;
    const unlocked = lines.with(line, `${indentationOf(head)}if True:`).join('\n');
    return {
      line,
      unlocked: kinds.get(name) === 'Lock' ? unlocked : withLenientConditions(unlocked),
      statements: later.filter((start) => start < end),
      gap: [`${lock}.release()`, `${lock}.acquire()`],
    };
  });
}

function withLenientConditions(text: string): string {
  return text
    .replaceAll('threading.Condition()', 'LenientCondition()')
    .replace('import threading\n', `import threading\n${lenientCondition}`);
}

/** Expects the layout of gofmt, and a deferred unlock after each lock. */
function goSections(text: string): readonly Section[] {
  const lines = text.split('\n');
  return lines.flatMap((head, line) => {
    const [, lock] = /^\t+(\S+)\.Lock\(\)$/.exec(head) ?? [];
    if (lock === undefined) return [];
    if (lines[line + 1]!.trim() !== `defer ${lock}.Unlock()`)
      throw new Error(`line ${line + 1} takes ${lock}: defer its release on the next line`);
    const end = lines.indexOf(`${indentationOf(head).slice(1)}}`, line);
    const isStatement = (at: number): boolean => at > line + 1 && at < end && /^\t+[\w*]/.test(lines[at]!);
    return {
      line,
      unlocked: lines.toSpliced(line, 2).join('\n'),
      statements: [...lines.keys()].filter(isStatement),
      gap: [`${lock}.Unlock()`, `${lock}.Lock()`],
    };
  });
}

function indentationOf(line: string): string {
  return /^\s*/.exec(line)![0];
}
