/** Reads the files of a run folder, any of which may have been compressed with gzip since the run. */
import { lstatSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { orElse } from '../base/orElse.ts';
import { schemaProblems, type SchemaName } from '../contract/schemas/validate.ts';
import { textOf } from '../text/encoding.ts';

/** A small file can decompress to any size. */
const decompressedBytesMax = 256 * 2 ** 20;

/** The file or its compressed form, even if it cannot be read. Undefined if there is neither. */
export function storedPath(file: string): string | undefined {
  return [file, `${file}.gz`].find((path) => orElse(() => lstatSync(path), undefined) !== undefined);
}

/** Throws if the file is missing or cannot be read. */
export function storedText(file: string): string {
  const path = storedPath(file) ?? file;
  const bytes = readFileSync(path);
  return textOf(path === file ? bytes : gunzipSync(bytes, { maxOutputLength: decompressedBytesMax }));
}

/** Undefined if the file is missing, cannot be read or does not match its schema. */
export function storedJson(file: string, schema: SchemaName): unknown {
  const value = orElse((): unknown => JSON.parse(storedText(file)), undefined);
  return value !== undefined && schemaProblems(schema, value).length === 0 ? value : undefined;
}
