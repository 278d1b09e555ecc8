/** The parsed objects of a JSON file, for formats that have a fixed shape. */
import { fieldsOf, type JsonObject } from '../../base/json.ts';
import { parseBounded, TooDeep } from '../../text/exactJson.ts';
import { messageOf } from '../../contract/exit.ts';
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteSource } from './byteWindow.ts';
import { jsonObjects } from './jsonObjects.ts';

/** Adds to `warnings` if the file is truncated. Throws HistoryFileError. O(bytes). */
export function* objectsOfJson(
  file: string,
  source: ByteSource,
  warnings: string[],
): Generator<{ readonly line: number; readonly fields: JsonObject }> {
  const reject = (line: number, problem: string): never => {
    throw new HistoryFileError(file, line, problem);
  };
  const parse = (text: string, line: number): JsonObject => {
    try {
      return fieldsOf(parseBounded(text));
    } catch (error) {
      if (error instanceof TooDeep) throw error;
      return reject(line, `expected JSON: ${messageOf(error)}; found '${text.slice(0, 80)}'`);
    }
  };
  const truncated = (line: number): unknown =>
    warnings.push(`${file}:${line}: the file is truncated; its incomplete last entry was ignored`);
  for (const { text, line } of jsonObjects(source, reject, truncated))
    yield { line, fields: parse(text, line) };
}
