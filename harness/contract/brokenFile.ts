/** A file that a program does sync, and that a power loss left with neither its synced content nor its latest. */
import { fieldsOf, type Json } from '../base/json.ts';

export interface BrokenFile {
  /** Its base name. It comes from the program, so it is untrusted. */
  readonly file: string;
  /** `truncated`: the program had cut off synced data. `torn`: only part of a write survived. `unnamed`: its folder was not synced. */
  readonly how: 'truncated' | 'torn' | 'unnamed';
}

/** As on Linux. */
const nameLengthMax = 255;

/** Undefined for any other value. */
export function brokenFileIn(value: Json | undefined): BrokenFile | undefined {
  const { file, how } = fieldsOf(value ?? null);
  if (typeof file !== 'string' || (how !== 'truncated' && how !== 'torn' && how !== 'unnamed'))
    return undefined;
  return { file: file.slice(0, nameLengthMax), how };
}

/** The first of the base names that a power loss has undone. */
export function unnamedFile([file]: readonly string[]): BrokenFile | undefined {
  return file === undefined ? undefined : { file, how: 'unnamed' };
}
