/** Tells the system errors of the grading machine from those that a submission causes. */

/** The system errors that a submission causes by the names of its files. */
const nameErrors: readonly string[] = ['EEXIST', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG', 'ELOOP', 'EILSEQ'];

/** Whether the error, or its cause, is a failed system call or allocation. */
export function isMachineError(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code = '' }: NodeJS.ErrnoException = error;
  const isSystem = /^(E[A-Z]+|ERR_MEMORY_ALLOCATION_FAILED|Z_MEM_ERROR)$/.test(code);
  return (isSystem && !nameErrors.includes(code)) || isMachineError(error.cause);
}
