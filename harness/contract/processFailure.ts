/** How a build or a node failed. Decisions read this, and never the sentence that describes it. */
import { fieldsOf, type Json } from '../base/json.ts';

/** A node may listen before it loads its data. If it exits this soon after a restart, the restart failed. */
export const startupMs = 5000;

const plainEndings = [
  /** Ordeal killed it for exceeding a limit of the sandbox. */
  'limit',
  /** Ordeal gave up waiting for it to finish, or to become ready. */
  'overdue',
  /** No process was created. */
  'not-spawned',
  /** The simulator could not compile its source. */
  'not-compiled',
  /** The simulator's interpreter failed before it ran any of the program's code. */
  'no-interpreter',
  /** No exit status was observed, as when a hook failed. */
  'unknown',
] as const;

export type Ending =
  | { readonly kind: 'exit'; readonly code: number }
  /** Ordeal did not send the signal. */
  | { readonly kind: 'signal'; readonly signal: string }
  | { readonly kind: (typeof plainEndings)[number] };

export type ProcessFailure = {
  readonly ending: Ending;
  /** The last lines that the program printed, or the system's error. Untrusted. */
  readonly output: string;
  /** Its port, if another program was listening there. */
  readonly takenPort?: number;
};

/** Reads a stored failure. An ending that is malformed, or of a later release, is `unknown`. */
export function decodeProcessFailure(stored: Json | undefined): ProcessFailure | undefined {
  const { ending, output, takenPort } = fieldsOf(stored);
  if (typeof output !== 'string') return undefined;
  return { ending: decodeEnding(ending), output, ...(typeof takenPort === 'number' && { takenPort }) };
}

function decodeEnding(stored: Json | undefined): Ending {
  const { kind, code, signal } = fieldsOf(stored);
  if (kind === 'exit' && typeof code === 'number') return { kind, code };
  if (kind === 'signal' && typeof signal === 'string') return { kind, signal };
  return { kind: plainEndings.find((known) => known === kind) ?? 'unknown' };
}
