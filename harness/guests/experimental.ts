/** Node warns when an experimental function is used, which is nothing that a user could act on. */
export function withoutWarnings<T>(use: () => T): T {
  const { emitWarning } = process as { emitWarning: typeof process.emitWarning };
  process.emitWarning = () => undefined;
  try {
    return use();
  } finally {
    process.emitWarning = emitWarning;
  }
}
