/** Names whatever Compose would obey in a project, and services.ts does not. */
import { posix } from 'node:path';
import { parseDocument, visit } from 'yaml';
import { fieldsOf, isObject, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { Project } from '../project.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { filesOf } from './services.ts';

/** `true`: with all that it contains. `*` stands for any name, and a list has the keys of its items. */
type Keys = true | { readonly [name: string]: Keys };

const whole = (...names: readonly string[]): Record<string, Keys> =>
  Object.fromEntries(names.map((name) => [name, true]));

const service: Keys = {
  ...whole('image', 'command', 'entrypoint', 'environment', 'working_dir', 'expose', 'profiles', 'scale'),
  ...whole('hostname', 'container_name', 'extends'),
  build: whole('context', 'dockerfile', 'dockerfile_inline', 'args', 'target'),
  depends_on: { '*': {} },
  deploy: whole('replicas'),
  env_file: whole('path', 'required'),
  networks: { '*': whole('aliases', 'ipv4_address') },
  ports: whole('target', 'published', 'protocol'),
  volumes: whole('type', 'source', 'target'),
};
const topLevel: Keys = {
  ...whole('version', 'name'),
  services: { '*': service },
  networks: { '*': {} },
  volumes: { '*': {} },
};
/** Keys that are followed only with this value. */
const followedValues: Readonly<Record<string, Json>> = {
  network_mode: 'host',
  condition: 'service_started',
  driver: 'bridge',
};

/** One line for each file. `variables` are the names in the user's environment. */
export function unfollowedIn(
  project: Project,
  file: string,
  variables: readonly string[],
): readonly Phrase[] {
  const base = posix.dirname(file);
  const textOf = (path: string): string => orElse(() => project.read(path), '');
  const lines: Phrase[] = [];
  const report = (where: Phrase, names: readonly string[]): void => {
    if (names.length > 0)
      lines.push(message('compose.unfollowed', { where, names: [...new Set(names)].join(', ') }));
  };
  const files = new Set(filesOf(project, file));
  for (const each of files) {
    const { content, tags } = parsed(textOf(each));
    // The first version of the format has only services.
    const top = 'services' in content || 'include' in content ? content : { services: content };
    report(each, [...keysOutside(topLevel, top, []), ...tags]);
    for (const fields of Object.values(fieldsOf(top['services']))) {
      const parent = fieldsOf(fieldsOf(fields)['extends'])['file'];
      if (typeof parent === 'string') files.add(posix.join(base, parent));
    }
  }
  const envFile = posix.join(base, '.env');
  report(envFile, textOf(envFile).match(/(?<=^[ \t]*(?:export +)?)COMPOSE_\w+/gm) ?? []);
  report(
    message('compose.environment'),
    variables.filter((name) => name.startsWith('COMPOSE_')),
  );
  const unread = project
    .namesIn(base)
    .filter((name) => /^(docker-)?compose\b.*\.ya?ml$/.test(name) && !files.has(posix.join(base, name)));
  return unread.length === 0 ? lines : [...lines, message('compose.unread', { files: unread.join(', ') })];
}

function parsed(text: string): { readonly content: Record<string, Json>; readonly tags: readonly string[] } {
  const document = parseDocument(text, { merge: true, logLevel: 'silent' });
  const tags: string[] = [];
  if (document.errors.length > 0) return { content: {}, tags };
  visit(document, {
    Value(_, { tag }) {
      if (tag?.startsWith('!') === true) tags.push(tag);
    },
  });
  return { content: orElse(() => fieldsOf(document.toJS({ maxAliasCount: 10_000 })), {}), tags };
}

/** Paths leave out the names of services and the like, so that a key is listed once. */
function keysOutside(followed: Keys, value: Json, path: readonly string[]): readonly string[] {
  if (followed === true) return [];
  const items = Array.isArray(value) ? (value as readonly Json[]) : [value];
  return items
    .filter(isObject)
    .flatMap((item) => Object.entries(item))
    .flatMap(([name, field]) => {
      if (followed['*'] !== undefined) return keysOutside(followed['*'], field, path);
      if (name.startsWith('x-') || followedValues[name] === field) return [];
      if (name === 'include') return [`include (${includedBy(field).join(', ')})`];
      if (!Object.hasOwn(followed, name)) return [[...path, name].join('.')];
      return keysOutside(followed[name]!, field, name === 'services' ? [] : [...path, name]);
    });
}

function includedBy(list: Json): readonly string[] {
  const entries: readonly unknown[] = Array.isArray(list) ? list : [list];
  return entries
    .flatMap((entry) => fieldsOf(entry)['path'] ?? entry)
    .filter((path) => typeof path === 'string');
}
