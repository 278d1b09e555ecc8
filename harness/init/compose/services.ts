/** Reads the services of a compose file, with their images. https://compose-spec.io */
import { posix } from 'node:path';
import { parse } from 'yaml';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { assignmentIn, emptyImage, imageOf, tcpPort, type Copy, type Image } from './dockerfile.ts';
import { Project } from '../project.ts';
import { interpolate, lookupIn, parseEnvFile, wordsOf, type Lookup, type Variables } from './variables.ts';

export interface Service {
  readonly name: string;
  /** Every name and static address by which others can reach it. */
  readonly names: readonly string[];
  readonly imageName: string;
  /** With the service's settings applied. Undefined if the project does not contain its program. */
  readonly image: Image | undefined;
  /** The folders that hold its sources. */
  readonly contexts: readonly string[];
  readonly published: readonly { readonly outer: number | undefined; readonly port: number }[];
  readonly dependsOn: readonly string[];
  readonly replicas: number;
  readonly usesHostNetwork: boolean;
  /** The volumes that it stores data in, by their name or path outside the container. */
  readonly stores: readonly string[];
}

/** In the order in which Compose looks for them. */
const fileNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const servicesMax = 100;

/** The compose file in the folder, or else the only one in a subfolder. */
export function composeFileIn(root: string): string | undefined {
  const project = new Project(root);
  const fileIn = (folder: string): string | undefined =>
    fileNames.map((name) => posix.join(folder, name)).find((file) => project.kindOf(file) === 'file');
  const below = project.namesIn('.').filter((name) => !/^(\.|node_modules$)/.test(name));
  const [only, ...others] = below.flatMap((name) => fileIn(name) ?? []);
  return fileIn('.') ?? (others.length === 0 ? only : undefined);
}

/** The compose file, and its override if it has one. */
export function filesOf(project: Project, file: string): readonly string[] {
  const override = file.replace(/\.ya?ml$/, '.override$&');
  return project.kindOf(override) === 'file' ? [file, override] : [file];
}

interface Source {
  readonly project: Project;
  /** The folder of the compose file. */
  readonly base: string;
  readonly lookup: Lookup;
}

/** The services that `docker compose up` would start. `shell` has the user's variables. Throws UsageError. */
export function readServices(project: Project, file: string, shell: Lookup): readonly Service[] {
  const base = posix.dirname(file);
  const envFile = posix.join(base, '.env');
  const defaults = lookupIn(
    project.kindOf(envFile) === 'file' ? parseEnvFile(project.read(envFile), shell) : {},
  );
  const source: Source = { project, base, lookup: (name) => shell(name) ?? defaults(name) };
  const declared = fieldsOf(
    filesOf(project, file)
      .map((each): Json => servicesIn(each, source))
      .reduce((all, more) => merged(all, more)),
  );
  if (Object.keys(declared).length > servicesMax)
    throw new UsageError(message('compose.many-services', { max: servicesMax }));
  const all = Object.keys(declared).map((name) => [name, extended(declared, name, source)] as const);
  // One service may build the image that others name.
  const builds = new Map(
    all.flatMap(([, { image, build }]) => (image && build ? [[tagOf(image), build] as const] : [])),
  );
  return all
    .filter(([, fields]) => listOf(fields['profiles']).length === 0)
    .map(([name, fields]) =>
      serviceOf(name, { build: builds.get(tagOf(fields['image'])) ?? null, ...fields }, source),
    );
}

function tagOf(image: Json | undefined): string {
  return textOf(image).replace(/:latest$/, '');
}

function servicesIn(file: string, { project, lookup }: Source): JsonObject {
  let valuesLeft = 100_000;
  const filled = (value: Json, depth: number): Json => {
    if (--valuesLeft < 0 || depth > 50) throw new UsageError(message('compose.endless', { file }));
    if (typeof value === 'string') return interpolate(value, lookup);
    if (Array.isArray(value)) return listOf(value).map((item) => filled(item, depth + 1));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, filled(field, depth + 1)]));
  };
  const text = project.read(file);
  let document: JsonObject;
  try {
    document = fieldsOf(parse(text, { merge: true, logLevel: 'error', maxAliasCount: 10_000 }) as Json);
  } catch (error) {
    throw new UsageError(message('compose.not-yaml', { file, error: messageOf(error).split('\n', 1)[0]! }));
  }
  // The first version of the format has only services.
  const services = Object.entries(fieldsOf(filled(document['services'] ?? document, 0)));
  return Object.fromEntries(services.filter(([, fields]) => isObject(fields)));
}

function extended(services: JsonObject, name: string, source: Source, depth = 0): JsonObject {
  const { extends: parent, ...own } = fieldsOf(services[name]);
  if (parent === undefined) return own;
  if (depth > 10) throw new UsageError(message('compose.extends-itself', { name }));
  const { file, service = parent } = fieldsOf(parent);
  const path = file === undefined ? undefined : source.project.pathOf(source.base, textOf(file));
  if (path !== undefined && posix.dirname(path) !== source.base)
    throw new UsageError(message('compose.extends-elsewhere', { name }));
  const others = path === undefined ? services : servicesIn(path, source);
  return fieldsOf(merged(extended(others, textOf(service), source, depth + 1), own));
}

/** Maps merge and lists add up, except for commands. */
function merged(earlier: Json | undefined, later: Json, name = ''): Json {
  if (name === 'environment' || name === 'args') return { ...mapOf(earlier), ...mapOf(later) };
  if (Array.isArray(earlier) && Array.isArray(later) && name !== 'command' && name !== 'entrypoint')
    return [...listOf(earlier), ...listOf(later)];
  if (!isObject(earlier) || !isObject(later)) return later;
  const changed = Object.entries(later).map(
    ([field, value]) => [field, merged(earlier[field], value, field)] as const,
  );
  return { ...earlier, ...Object.fromEntries(changed) };
}

function textOf(value: Json | undefined): string {
  return value === undefined || typeof value === 'object' ? '' : String(value);
}

function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value)
    ? (value as readonly Json[])
    : value === undefined || value === null
      ? []
      : [value];
}

/** From a map, or a list of `NAME=value`. */
function mapOf(value: Json | undefined): JsonObject {
  if (isObject(value)) return value;
  return Object.fromEntries(
    listOf(value)
      .map((item) => assignmentIn(textOf(item)))
      .map(([name, text]) => [name, text ?? null]),
  );
}

/** A variable without a value is passed on from outside. */
function variablesOf(value: Json | undefined, lookup: Lookup): Variables {
  const entries = Object.entries(mapOf(value)).flatMap(([name, given]) => {
    const text = given === null ? lookup(name) : textOf(given);
    return text === undefined ? [] : [[name, text] as const];
  });
  return Object.fromEntries(entries);
}

/** Images that hold only a language, so that the program comes from a mounted folder. */
const languageImage = /^(docker\.io\/)?(library\/)?(python|node|golang)(:|$)/;

function serviceOf(name: string, fields: JsonObject, source: Source): Service {
  const { build = null, hostname, container_name: containerName, networks, deploy, scale = 1 } = fields;
  const imageName = textOf(fields['image']);
  const mounts = mountsOf(fields['volumes'], source);
  const context =
    build === null
      ? undefined
      : source.project.pathOf(source.base, textOf(fieldsOf(build)['context'] ?? build) || '.');
  const isMounted = languageImage.test(imageName) && mounts.copies.length > 0;
  const base =
    context === undefined
      ? isMounted
        ? emptyImage
        : undefined
      : builtImage(context, fieldsOf(build), source);
  const addresses = Object.values(fieldsOf(networks)).flatMap((network) => {
    const { aliases, ipv4_address: address } = fieldsOf(network);
    return [...listOf(aliases), address];
  });
  return {
    ...{ name, imageName, stores: mounts.stores },
    names: [...new Set([name, containerName, hostname, ...addresses].map(textOf))].filter(
      (each) => each !== '',
    ),
    image: base && configured(base, fields, mounts, source),
    contexts: context === undefined ? mounts.copies.map(({ from }) => from) : [context],
    published: listOf(fields['ports']).flatMap(publishedIn),
    dependsOn: Object.keys(mapOf(fields['depends_on'])),
    replicas: Number(textOf(fieldsOf(deploy)['replicas'] ?? scale)),
    usesHostNetwork: fields['network_mode'] === 'host',
  };
}

function builtImage(context: string, build: JsonObject, { project, lookup }: Source): Image {
  const { dockerfile, dockerfile_inline: inline, args, target } = build;
  const usual = project.namesIn(context).includes('dockerfile') ? 'dockerfile' : 'Dockerfile';
  return imageOf(project, {
    context,
    dockerfile: textOf(inline) || project.read(project.pathOf(context, textOf(dockerfile) || usual)),
    args: variablesOf(args, lookup),
    target: textOf(target) || undefined,
  });
}

function configured(
  image: Image,
  fields: JsonObject,
  mounts: Mounts,
  { project, base, lookup }: Source,
): Image {
  const commandIn = (value: Json | undefined): readonly string[] | undefined =>
    typeof value === 'string' ? wordsOf(value) : Array.isArray(value) ? listOf(value).map(textOf) : undefined;
  const entrypoint = commandIn(fields['entrypoint']);
  const envFiles = listOf(fields['env_file']).flatMap((entry) => {
    const { path = entry, required } = fieldsOf(entry);
    const file = project.pathOf(base, textOf(path));
    return required === false && project.kindOf(file) === undefined
      ? []
      : Object.entries(parseEnvFile(project.read(file), lookup));
  });
  const hostname = textOf(fields['hostname']);
  return {
    ...image,
    workdir: posix.resolve(image.workdir, textOf(fields['working_dir'])),
    env: {
      ...(hostname !== '' && { HOSTNAME: hostname }),
      ...{ ...image.env, ...Object.fromEntries(envFiles), ...variablesOf(fields['environment'], lookup) },
    },
    entrypoint: entrypoint ?? image.entrypoint,
    // An entrypoint of the service also discards the image's command.
    command: commandIn(fields['command']) ?? (entrypoint === undefined ? image.command : []),
    exposed: [...listOf(fields['expose']).map(textOf).flatMap(tcpPort), ...image.exposed],
    volumes: [...new Set([...mounts.volumes, ...image.volumes])],
    copies: [...image.copies, ...mounts.copies],
  };
}

function publishedIn(entry: Json): Service['published'] {
  const { target, published, protocol = 'tcp' } = fieldsOf(entry);
  const text = isObject(entry) ? `${textOf(published)}:${textOf(target)}/${textOf(protocol)}` : textOf(entry);
  return tcpPort(text).map((port) => ({ outer: tcpPort(text.split(':').at(-2) ?? '')[0], port }));
}

interface Mounts extends Pick<Service, 'stores'> {
  /** Mounted code and configuration. */
  readonly copies: readonly Copy[];
  /** The container's folders for data. */
  readonly volumes: readonly string[];
}

const dataFolder =
  /^(.*[-_.])?(data|logs?|storage|db|wal|state|volumes?|snapshots?|persist\w*|tmp)([-_\d].*)?$/i;

function mountsOf(entries: Json | undefined, { project, base }: Source): Mounts {
  const mounts = { copies: [] as Copy[], volumes: [] as string[], stores: [] as string[] };
  for (const entry of listOf(entries)) {
    const [first = '', second] = textOf(entry).split(':');
    const { source = second === undefined ? '' : first, target = second ?? first } = fieldsOf(entry);
    const [outer, to] = [textOf(source), posix.resolve('/', textOf(target))];
    const from = /^[./]/.test(outer) ? project.inside(base, outer) : undefined;
    const kind = from === undefined ? undefined : project.kindOf(from);
    if (
      from !== undefined &&
      (kind === 'file' || (kind === 'folder' && !dataFolder.test(posix.basename(to))))
    )
      mounts.copies.push({ from, to });
    else if (!/node_modules$|\.sock$|^\/etc\//.test(to)) {
      mounts.volumes.push(to);
      if (outer !== '' && !/logs?$/.test(to)) mounts.stores.push(outer);
    }
  }
  return mounts;
}
