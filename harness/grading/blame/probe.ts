/** Tries on this machine what every trial needs of it: to write files, and to run a program among them. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import { diskFull, machineFailed, unusableFolder, type Withholding } from './causes.ts';
import { freeBytesIn, freeBytesMin, isFull } from '../../runtime/process/diskSpace.ts';

interface Fault {
  readonly step: 'space' | 'write' | 'execute' | 'spawn';
  readonly folder: string;
  /** The system's code, such as EROFS. */
  readonly error: string;
}

/**
 * Before a grading. `out` is the output folder, or the nearest one above it that exists. `executes`: whether files in it
 * will be executed. Throws UsageError.
 */
export function requireWorkingMachine(out: string, { executes = false } = {}): void {
  const fault = faultIn(out, executes) ?? faultIn(tmpdir(), false);
  if (fault === undefined) return;
  const { step, folder, error } = fault;
  const another = folder === out ? message('choose-out') : message('choose-tmpdir');
  const mebibytes = (bytes: number): string => `${Math.floor(bytes / 2 ** 20)} MiB`;
  const messages: Readonly<Record<Fault['step'], Phrase>> = {
    space: message('disk-full', {
      folder,
      free: mebibytes(freeBytesIn(folder)),
      needed: mebibytes(freeBytesMin),
      another,
    }),
    write: message('folder-unwritable', { folder, error, another }),
    execute: message('folder-noexec', { folder, error, another }),
    spawn: message('cannot-fork', { error }),
  };
  throw new UsageError(messages[step]);
}

/** How a shell reports a command that it could not execute. */
const notExecutableCode = 126;

/** After a failed build or start. `out` is the output folder. */
export function machineFaultAfter({ ending, output }: ProcessFailure, out: string): Withholding | undefined {
  // Many machines forbid executing files in these folders, which matters only to a program that tries.
  const wasDenied =
    /permission denied|\bEACCES\b|failed to map segment/i.test(output) ||
    (ending.kind === 'exit' && ending.code === notExecutableCode);
  const fault = faultIn(out, wasDenied) ?? faultIn(tmpdir(), wasDenied && output.includes(`${tmpdir()}/`));
  if (fault === undefined) return undefined;
  if (fault.step === 'spawn') return machineFailed(fault.error, 'limit');
  return fault.step === 'space' ? diskFull(fault.folder) : unusableFolder(fault.folder, fault.error);
}

function faultIn(folder: string, executes: boolean): Fault | undefined {
  let scratch: string | undefined;
  try {
    scratch = mkdtempSync(join(folder, '.ordeal-probe-'));
    const program = join(scratch, 'program');
    writeFileSync(program, '#!/bin/sh\n', { mode: 0o755 });
    if (isFull(folder)) return { step: 'space', folder, error: 'ENOSPC' };
    const { error } = executes ? spawnSync(program, { stdio: 'ignore' }) : {};
    if (error === undefined) return undefined;
    return { step: codeOf(error) === 'EACCES' ? 'execute' : 'spawn', folder, error: codeOf(error) };
  } catch (error) {
    return { step: codeOf(error) === 'ENOSPC' ? 'space' : 'write', folder, error: codeOf(error) };
  } finally {
    if (scratch !== undefined) rmSync(scratch, { recursive: true, force: true });
  }
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? messageOf(error);
}
