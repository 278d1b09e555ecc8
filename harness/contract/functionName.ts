/** The name of a user's test function, `FILE:NAME`, as it stands in a rubric, after `--test` and in a stored run. */

export interface FunctionName {
  /** A JavaScript or TypeScript file. */
  readonly file: string;
  /** The function's name in that file. */
  readonly name: string;
}

const form = /^(?<file>.+?\.[cm]?[jt]s):(?<name>.+)$/;

/** Undefined for a built-in test, whose name has no colon. The file is not read, so a stored run is checked without it. */
export function functionNamed(test: string | undefined): FunctionName | undefined {
  const { file, name } = form.exec(test ?? '')?.groups ?? {};
  return file === undefined || name === undefined ? undefined : { file, name };
}

export interface LocatedFunction extends FunctionName {
  /** The absolute path of `file`. Messages use `file`, because a student does not have the teacher's folders. */
  readonly path: string;
}
