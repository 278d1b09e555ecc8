/** The types of the catalogue: for each model, a correct program with its styles and mistakes. */
import type { Manifest } from '../../contract/submission.ts';
import type { Edit } from './edits.ts';

export interface Change {
  readonly name: string;
  /** Completes "The program …". */
  readonly description: string;
  readonly edits: readonly Edit[];
}

/** Another way to write the program, which leaves it correct. */
export interface Style extends Change {
  /** What the student declares in submission.json. */
  readonly manifest?: Pick<Partial<Manifest>, 'options'>;
  /** Its files are in the temporary folder, which only the sandbox keeps apart for each run. */
  readonly needsSandbox?: true;
}

/** A bug. Its edits apply after those of a style. */
export interface Mistake extends Change {
  /** A directed test that finds it in the base program. Without one, the whole rubric has to run. */
  readonly test?: string;
  /** Other edits, for the styles that rewrite the code in which the mistake is made. */
  readonly editsIn?: Readonly<Record<string, readonly Edit[]>>;
  /** The styles in which it does no harm or cannot be made, each with the reason. */
  readonly harmlessIn?: Readonly<Record<string, string>>;
}

export interface Family {
  readonly model: string;
  /** The file in `programs/` that becomes `node.py`. */
  readonly main: string;
  /** The files that it imports, besides those that every program has. */
  readonly modules: readonly string[];
  readonly manifest?: Style['manifest'];
  /** Options of the model under any value of which the program keeps the model's claim. */
  readonly toleratedOptions: readonly string[];
  readonly styles: readonly Style[];
  readonly mistakes: readonly Mistake[];
}
