/** A submission.json with `"transport": "maelstrom"`. */
import { dirname } from 'node:path';
import { fieldsOf } from '../../base/json.ts';
import { UsageError } from '../../contract/exit.ts';
import { joined, phrase } from '../../contract/messages/index.ts';
import { schemaMessages } from '../../contract/schemas/validate.ts';
import { parseHandwritten } from '../submission/handwrittenJson.ts';
import { findManifest, isForMaelstrom, readManifest } from '../submission/manifestFile.ts';

export interface MaelstromSubmission {
  /** An absolute path. */
  readonly folder: string;
  readonly manifest: {
    readonly name: string;
    readonly workload?: string;
    readonly nodes?: number;
    readonly build?: readonly string[];
    readonly run: readonly string[];
    readonly durable?: boolean;
    readonly survivesPowerLoss?: boolean;
  };
}

/** Undefined for other transports. Throws a UsageError that lists every problem in the file. */
export function maelstromSubmissionIn(given: string): MaelstromSubmission | undefined {
  const file = findManifest(given);
  const { value, syntaxErrors } = parseHandwritten(readManifest(file));
  if (!isForMaelstrom(value)) return undefined;
  const manifest = { ...fieldsOf(value), transport: 'maelstrom' };
  const problems = [...syntaxErrors, ...schemaMessages('maelstromSubmission', manifest)];
  if (problems.length > 0)
    throw new UsageError(joined([`${file}:`, ...problems.map((problem) => phrase`  ${problem}`)], '\n'));
  return { folder: dirname(file), manifest: manifest as unknown as MaelstromSubmission['manifest'] };
}
