/**
 * Lets a command under `nohup` survive its terminal. Node resets the ignored signal that it inherits, so the only sign is that
 * no standard stream is a terminal. Plain JavaScript, because it also applies while the sources are compiled.
 */
import { isatty } from 'node:tty';

/** The `nohup` of macOS redirects only the output. */
const streams = process.platform === 'darwin' ? [1, 2] : [0, 1, 2];
/** Asked at the start, because a terminal that has hung up is no longer one. */
const hasTerminal = streams.some((descriptor) => isatty(descriptor));

/**
 * The signals that ask a command to stop.
 * @type {readonly NodeJS.Signals[]}
 */
export const stopSignals = hasTerminal ? ['SIGINT', 'SIGTERM', 'SIGHUP'] : ['SIGINT', 'SIGTERM'];

export function ignoreHangUpWithoutTerminal() {
  if (!hasTerminal) process.on('SIGHUP', () => undefined);
}

/**
 * Shared by builds that fail together, since a second `stop` would abandon the first one's new attempt.
 * @type {Promise<void> | undefined}
 */
let compilerReset;

/**
 * Tries a build again if esbuild's process has ended, as it does at a hang-up. esbuild starts another one only after `stop`.
 * @template Result
 * @param {() => Promise<Result>} build
 * @returns {Promise<Result>}
 */
export async function despiteHangUp(build) {
  try {
    return await build();
  } catch (error) {
    if (!(error instanceof Error && /The service (was stopped|is no longer running)/.test(error.message)))
      throw error;
    await (compilerReset ??= import('esbuild').then(({ stop }) => stop()));
    return build();
  }
}
