/** Prepares a user's test function for the simulator. Only worker processes import this. */
import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import type { LocatedFunction } from '../contract/functionName.ts';
import type { LoadedFunction } from '../guests/functionProcess.ts';
import { loadUserFile } from '../targets/custom/virtual/guests.ts';

/** By path. Each run evaluates the file afresh, but it is compiled only once. */
const compiled = new Map<string, Promise<LoadedFunction['create']>>();

/** Throws Unsupported. */
export async function simulatedFunction(test: LocatedFunction): Promise<LoadedFunction> {
  const path = realpathSync(test.path);
  const loading = compiled.get(path) ?? loadUserFile(path, 'all');
  compiled.set(path, loading);
  return { ...test, folder: dirname(path), create: await loading };
}
