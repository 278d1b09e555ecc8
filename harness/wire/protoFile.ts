/**
 * Reads the methods of a .proto file and its imports. Errors include the file and line, which the parser itself often
 * omits.
 */
import protobuf, { type Method, type Root, type Service, type Type } from 'protobufjs';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { closest } from '../base/closest.ts';
import { CodedError } from '../contract/exit.ts';
import { message, phrase } from '../contract/messages/index.ts';
import { expandMaps } from './protoMaps.ts';

/** Keyed by request path, such as `/node.Proxy/Leer`. */
export type ProtoMethods = ReadonlyMap<string, Method>;

/** A problem in a .proto file, with its location. */
export class ProtoError extends CodedError {
  override name = 'ProtoError';
}

const bytesMax = 1024 * 1024;
const filesMax = 100;
/** Longer files are not searched for the failing line. */
const searchedLinesMax = 2000;
const options = { keepCase: true };
/** At the end of a file, the parser's token is null. */
const endedEarly = /^illegal (end of input|[a-z ]*name) 'null'/;

interface Source {
  /** Relative to the submission's folder. */
  readonly name: string;
  readonly text: string;
}

/** The methods of all services. Imports resolve next to the importing file, then in `folder`. Throws ProtoError. */
export function readProto(folder: string, name: string): ProtoMethods {
  const root = new protobuf.Root();
  const sources = new Map<string, Source>();
  const wellKnown = new Set<string>();
  read(join(folder, name), name);
  // Taken first, so that no hint names the entry of a map.
  const declared = typesIn(root);
  messagesIn(root).forEach(expandMaps);
  resolveTypes(root, [...sources.values()], declared);
  messagesIn(root).forEach(sendDefaults);
  return new Map(
    servicesIn(root).flatMap((service) =>
      service.methodsArray.map((method) => [`/${service.fullName.slice(1)}/${method.name}`, method]),
    ),
  );

  function read(file: string, displayName: string): void {
    if (sources.has(file)) return;
    if (sources.size >= filesMax) throw new ProtoError(message('too-many-imports', { name, filesMax }));
    const source = { name: displayName, text: textOf(file, displayName) };
    sources.set(file, source);
    const { imports = [], weakImports = [] } = parsed(source, root);
    for (const importPath of [...imports, ...weakImports]) {
      const known = protobuf.common.get(importPath);
      if (known === null) read(...resolveImport(source, file, importPath));
      else if (!wellKnown.has(importPath)) root.addJSON(known.nested ?? {});
      if (known !== null) wellKnown.add(importPath);
    }
  }

  function resolveImport(source: Source, file: string, importPath: string): [file: string, name: string] {
    const places = [resolve(dirname(file), importPath), resolve(folder, importPath)];
    const found = places.find((place) => isFile(place));
    if (found !== undefined) return [found, relative(folder, found)];
    throw new ProtoError(
      message('no-import', { name: source.name, line: lineMentioning(source.text, importPath), importPath }),
    );
  }
}

function textOf(file: string, name: string): string {
  if (!isFile(file)) throw new ProtoError(message('no-file', { file: name }));
  const { size } = statSync(file);
  if (size > bytesMax) throw new ProtoError(message('file-too-large', { file: name, size, bytesMax }));
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new ProtoError(message('unreadable-file', { file: name, error: (error as Error).message }));
  }
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function parsed({ name, text }: Source, root: Root): protobuf.IParserResult {
  try {
    return protobuf.parse(text, root, options);
  } catch (error) {
    const { message: complaint } = error as Error;
    if (endedEarly.test(complaint)) throw new ProtoError(message('proto-ends', { name }));
    const [, what = complaint, line] = /^(.*?) \((?:.*, )?line (\d+)\)$/.exec(complaint) ?? [];
    throw new ProtoError(message('proto-syntax', { name, line: line ?? failingLine(text, complaint), what }));
  }
}

/** The number of lines in the shortest prefix that fails with this message. */
function failingLine(text: string, message: string): number | string {
  const lines = text.split('\n');
  if (lines.length > searchedLinesMax) return '?';
  return 1 + lines.findIndex((_, at) => failure(lines.slice(0, at + 1).join('\n')) === message);
}

function failure(text: string): string | null {
  try {
    protobuf.parse(text, new protobuf.Root(), options);
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Resolves type references. Call it after all files have been read. */
function resolveTypes(root: Root, sources: readonly Source[], declared: readonly string[]): void {
  try {
    root.resolveAll();
  } catch (error) {
    const { message: complaint } = error as Error;
    const missing = /no such (?:type: |Type or Enum ')([\w.]+)/.exec(complaint)?.[1];
    const source = sources.find(({ text }) => missing !== undefined && text.includes(missing));
    if (missing === undefined || source === undefined)
      throw new ProtoError(`${sources[0]?.name ?? ''}: ${complaint}`);
    const nearest = closest(missing, [...Object.keys(protobuf.types.basic), ...declared]);
    const hint = nearest === null ? '' : phrase`; ${message('did-you-mean', { name: nearest })}`;
    const line = lineMentioning(source.text, missing);
    throw new ProtoError(message('no-type', { name: source.name, line, missing, hint }));
  }
}

/** A field that is given as 0, false or empty is written all the same. Stored runs depend on it: their hash covers the lengths of requests. */
function sendDefaults(type: Type): void {
  for (const field of type.fieldsArray)
    if (!field.repeated) Object.defineProperty(field, 'hasPresence', { value: true });
}

function lineMentioning(text: string, word: string): number {
  const isNamed = new RegExp(`(?<![\\w.])${RegExp.escape(word)}(?![\\w.])`);
  return 1 + text.split('\n').findIndex((line) => isNamed.test(line));
}

function servicesIn(namespace: protobuf.NamespaceBase): Service[] {
  return namespace.nestedArray.flatMap((item) => {
    if (item instanceof protobuf.Service) return [item];
    return item instanceof protobuf.Namespace ? servicesIn(item) : [];
  });
}

function messagesIn(namespace: protobuf.NamespaceBase): Type[] {
  return namespace.nestedArray.flatMap((item) => [
    ...(item instanceof protobuf.Type ? [item] : []),
    ...(item instanceof protobuf.Namespace ? messagesIn(item) : []),
  ]);
}

function typesIn(namespace: protobuf.NamespaceBase): string[] {
  return namespace.nestedArray.flatMap((item) => [
    ...(item instanceof protobuf.Type || item instanceof protobuf.Enum ? [item.name] : []),
    ...(item instanceof protobuf.Namespace ? typesIn(item) : []),
  ]);
}
