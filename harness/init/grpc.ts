/** Finds the methods in a program's .proto files that may be its write and read. */
import { posix } from 'node:path';
import { orElse } from '../base/orElse.ts';
import type { ApiOperation } from '../contract/apiProfile.ts';
import { isKeyName, isValueName } from '../run/preflight/guesses.ts';
import { kvMethods } from '../wire/grpcMethods.ts';
import { readProto, type ProtoMethods } from '../wire/protoFile.ts';
import { notForClients, readVerb, writeVerb } from './candidates.ts';
import type { Project } from './project.ts';

export interface GrpcService {
  readonly proto: string;
  /** The paths of its methods. */
  readonly methods: readonly string[];
  /** Undefined unless it has a method for each, with fields for the key and the value. */
  readonly operations: { readonly write: ApiOperation; readonly read: ApiOperation } | undefined;
}

const depthMax = 5;
const ignoredFolder = /^(\.|(node_modules|venv|vendor|site-packages|third_party|target|build|runs)$)/;

/** The services for clients come first. None if the program implements Ordeal's kv.proto. */
export function grpcServicesIn(project: Project): readonly GrpcService[] {
  const services = protoFilesIn(project, '.', depthMax).flatMap((proto) => {
    const all: ProtoMethods = orElse(() => readProto(project.folder, proto), new Map());
    return [...new Set([...all.keys()].map((path) => posix.dirname(path)))].map((name) => {
      const own = new Map([...all].filter(([path]) => posix.dirname(path) === name));
      return { proto, methods: [...own.keys()], operations: operationsOf(own) };
    });
  });
  const builtIn = kvMethods();
  if (services.some(({ methods }) => methods.some((path) => builtIn.has(path)))) return [];
  const rank = ({ methods }: GrpcService): number =>
    Number(/intern|peer|repli/i.test(posix.dirname(methods[0]!)));
  return services.toSorted((one, other) => rank(one) - rank(other));
}

function protoFilesIn(project: Project, folder: string, depth: number): readonly string[] {
  return project.namesIn(folder).flatMap((name) => {
    const path = posix.join(folder, name);
    if (ignoredFolder.test(name) || project.inside('.', path) !== path) return [];
    if (name.endsWith('.proto')) return [path];
    return depth > 0 ? protoFilesIn(project, path, depth - 1) : [];
  });
}

function operationsOf(methods: ProtoMethods): GrpcService['operations'] {
  let write: ApiOperation | undefined;
  let read: ApiOperation | undefined;
  for (const [path, method] of methods) {
    const name = method.name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_');
    if (method.requestStream === true || method.responseStream === true || notForClients.test(name)) continue;
    const [given = [], returned = []] = [method.resolvedRequestType, method.resolvedResponseType].map(
      (type) =>
        type?.fieldsArray
          .filter((field) => !field.repeated && /^(string|bytes|[us]?int\d+)$/.test(field.type))
          .map((field) => field.name),
    );
    const key = given.includes('key') ? 'key' : given.find(isKeyName);
    if (key === undefined) continue;
    const value = given.find(isValueName);
    const result = returned.find(isValueName);
    if (writeVerb.test(name) && value !== undefined)
      write ??= { method: 'POST', path, body: { [key]: '{key}', [value]: '{value}' } };
    if (readVerb.test(name) && result !== undefined)
      read ??= { method: 'POST', path, body: { [key]: '{key}' }, result };
  }
  return write && read && { write, read };
}
