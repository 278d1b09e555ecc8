/** A program that failed to build or start, as its files show it. Runs none of its code. */
import { models } from '../../../nodes/index.ts';
import { orElse } from '../../base/orElse.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import type { Commands } from '../submissions/missingPackages.ts';
import { isTestFile } from '../submissions/namedPackages.ts';
import { ownFilesIn, ownText } from '../submissions/ownFiles.ts';
import type { TrialOptions } from '../trials/trialOptions.ts';
import { noModelName } from '../../contract/submission.ts';

const sourceFile =
  /\.(py|[cm]?[jt]s|sh|c|cc|cpp|h|hpp|go|rs|java|kt|cs|rb|php|exs?)$|(^|\/)([Mm]akefile|package\.json)$/;

export class FailedProgram {
  readonly folder: string;
  readonly commands: Commands;
  /** Relative to `folder`. */
  readonly files: readonly string[];

  constructor(folder: string, commands: Commands) {
    this.folder = folder;
    this.commands = commands;
    this.files = ownFilesIn(folder);
  }

  /** Whether it has a file whose path ends like this, in any folder. */
  has(path: string): boolean {
    return this.files.some((file) => file === path || file.endsWith(`/${path}`));
  }

  /** Whether these words are in its commands or its code, in any case. */
  spells(words: string): boolean {
    const wanted = words.toLowerCase();
    return this.someText((text) => text.toLowerCase().includes(wanted));
  }

  /** Whether it imports the module, in a statement or with `python -m`. `name` has only word characters. */
  importsInPython(name: string): boolean {
    const statement = new RegExp(
      `(?:\\b(?:from|import) +(?:[\\w., ]{0,200}, *)?|-m +|import_*\\w*\\(['"])${name}\\b`,
    );
    return this.someText((text) => statement.test(text));
  }

  /** Whether it imports the package. */
  importsInNode(name: string): boolean {
    const specifier = /(?:\bfrom|\bimport|\brequire|--loader)[\s(]*['"]?((?:@[\w.-]+\/)?\w[\w.-]*)/g;
    return this.someText((text) => [...text.matchAll(specifier)].some(([, found]) => found === name));
  }

  private someText(isWanted: (text: string) => boolean): boolean {
    const { build = [], run } = this.commands;
    const sources = this.files.filter((file) => sourceFile.test(file) && !isTestFile(file));
    return (
      isWanted([...build, ...run].join(' ')) || sources.some((file) => isWanted(ownText(this.folder, file)))
    );
  }
}

/** The program that these options select. Undefined for a reference model, or if its manifest cannot be read. */
export function failedProgramOf({
  submission,
  manifest,
  rules = '{}',
}: TrialOptions): FailedProgram | undefined {
  if (submission === undefined) return undefined;
  return orElse(() => {
    const found = readSubmission(submission, models, manifest, { model: noModelName });
    return new FailedProgram(found.folder, {
      ...found.manifest,
      ...(JSON.parse(rules) as Partial<Commands>),
    });
  }, undefined);
}
