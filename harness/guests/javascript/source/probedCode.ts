/** A bundle with probes in the program's own files, and the way from a position in it back to the source. */
import { SourceMap, type SourceMapping, type SourceMapPayload } from 'node:module';
import { resolve } from 'node:path';
import { orElse } from '../../../base/orElse.ts';
import type { Frame } from '../../source/notes.ts';
import { hooks, probesIn, type Insertion, type Position, type Register, type Scope } from './probes.ts';

export interface Probe {
  readonly frame: Frame;
  readonly scope: Scope;
}

/** The name of a bundle in stack traces. */
export const bundleName = 'ordeal:program';

const notWritten = /(^|\/)node_modules\/|^node:|^<|\.json$|_pb\.[jt]s$/;
/** grpc-js sends a call long after the program made it. */
const unaryCall = /^ +makeUnaryRequest\(method, .*\) \{$/gm;

export class ProbedCode {
  /** Has the same lines as the bundle. */
  readonly text: string;
  readonly probes: Probe[] = [];
  /** For each file, the probes of its statements, in the order of their lines. */
  readonly statements = new Map<string, number[]>();
  /** By the line of the bundle in which a function starts. */
  private readonly names = new Map<number, string>();
  private readonly insertions = new Map<number, Insertion[]>();
  private readonly map: SourceMap;
  private readonly folder: string;
  private readonly lineCount: number;

  /** Only the `inputs` get probes. They and the map's sources are relative to `folder`. */
  constructor(code: string, map: string, folder: string, inputs: readonly string[]) {
    const lines = code.split('\n');
    this.map = new SourceMap(JSON.parse(map) as SourceMapPayload);
    this.folder = folder;
    this.lineCount = lines.length;
    for (const [from, to] of ownSections(lines, inputs)) {
      // A file with syntax that is newer than the parser runs without probes.
      const found = orElse(() => probesIn(lines.slice(from, to).join('\n'), from + 1, this.register), []);
      for (const one of found) this.insertions.set(one.line, [...(this.insertions.get(one.line) ?? []), one]);
    }
    for (const ids of this.statements.values()) ids.sort((a, b) => this.lineOf(a) - this.lineOf(b));
    for (const [line, insertions] of this.insertions)
      lines[line - 1] = inserted(lines[line - 1]!, insertions);
    const text = lines.join('\n');
    this.text = inputs.length > 0 ? text.replace(unaryCall, `$&${hooks.rpc}(method);`) : text;
  }

  lineOf(probe: number): number {
    return this.probes[probe]!.frame[1];
  }

  /** Files that are not strict run as a second copy of the bundle's lines (../sloppyFiles.ts). */
  bundleLine(line: number): number {
    return ((line - 1) % this.lineCount) + 1;
  }

  /** Takes a line and a column of a stack trace. */
  mappingAt(traceLine: number, traceColumn: number): SourceMapping | undefined {
    const line = this.bundleLine(traceLine);
    let column = traceColumn - 1;
    for (const insertion of this.insertions.get(line) ?? [])
      if (column > insertion.column) column = Math.max(insertion.column, column - insertion.text.length);
    return this.mappingOf({ line, column });
  }

  /** Undefined outside the program's own files. */
  frameAt(traceLine: number, traceColumn: number, functionLine = 0): Frame | undefined {
    const mapping = this.mappingAt(traceLine, traceColumn);
    return this.frameOf(mapping, this.bundleLine(traceLine), this.names.get(functionLine) ?? '');
  }

  private mappingOf({ line, column }: Position): SourceMapping | undefined {
    const entry = this.map.findEntry(line - 1, column);
    return 'originalSource' in entry ? entry : undefined;
  }

  /** The bundler's own lines have no mapping, and a search finds that of an earlier line. */
  private frameOf(mapping: SourceMapping | undefined, line: number, name: string): Frame | undefined {
    if (mapping?.generatedLine !== line - 1 || notWritten.test(mapping.originalSource)) return undefined;
    return [resolve(this.folder, mapping.originalSource), mapping.originalLine + 1, name];
  }

  private readonly register: Register = (kind, at, scope) => {
    const frame = this.frameOf(this.mappingOf(at), at.line, scope.name);
    if (frame === undefined) return undefined;
    const id = this.probes.push({ frame, scope }) - 1;
    this.names.set(scope.line, scope.name);
    if (kind === 'statement') {
      const ids = this.statements.get(frame[0]) ?? [];
      this.statements.set(frame[0], ids);
      ids.push(id);
    }
    return id;
  };
}

/** esbuild puts a comment with its path before each file. Packages are most of a bundle, and need not be parsed. */
function ownSections(
  lines: readonly string[],
  inputs: readonly string[],
): readonly (readonly [number, number])[] {
  const paths = new Map(inputs.map((path) => [`// ${path}`, path]));
  const starts = [...lines.keys()].filter((at) => lines[at]!.startsWith('// ') && paths.has(lines[at]!));
  return starts
    .map((from, at) => [from, starts[at + 1] ?? lines.length] as const)
    .filter(([from]) => !notWritten.test(paths.get(lines[from]!)!));
}

function inserted(line: string, insertions: readonly Insertion[]): string {
  return insertions.reduceRight(
    (whole, { column, text }) => whole.slice(0, column) + text + whole.slice(column),
    line,
  );
}
