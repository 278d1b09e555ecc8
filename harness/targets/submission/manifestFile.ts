/** Finds submission.json, even if its name has different capitalization or it is in a subfolder. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { closest } from '../../base/closest.ts';
import { isObject, type Json } from '../../base/json.ts';
import { joined, message, phrase, phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import { textOf } from '../../text/encoding.ts';
import { UsageError } from '../../contract/exit.ts';
import { searchFolder } from './programSearch.ts';

export const manifestName = 'submission.json';

const bytesMax = 1024 * 1024;
const listedMax = 12;

/** An example manifest for error messages. It starts one of the files in `names`, if that is a script. */
export function exampleManifest(model = 'eventual', names: readonly string[] = []): Phrase {
  const scripts = names.filter((name) => /^[\w.-]+\.(py|[cm]?js)$/.test(name));
  const script = scripts.find((name) => /^(node|main|server|app)\./.test(name)) ?? scripts[0] ?? 'node.py';
  const interpreter = script.endsWith('.py') ? 'python3' : 'node';
  return phrase`${message('example')}
  { "name": "team-7", "model": "${model}",
    "run": ["${interpreter}", "${script}", "--id", "{id}", "--port", "{port}", "--peers", "{peerPorts}"] }`;
}

/** A folder has no manifest at any depth. */
export class MissingManifest extends UsageError {
  private readonly root: string;
  private readonly names: readonly string[];

  /** `names` are the entries of the folder. */
  constructor(root: string, names: readonly string[], model?: string) {
    super(describeMissing(root, names, model));
    this.root = root;
    this.names = names;
  }

  /** The same error, with an example of this model. */
  forModel(model: string | undefined): MissingManifest {
    return new MissingManifest(this.root, this.names, model);
  }
}

/** The absolute path of the manifest. The program's folder is the one that contains it. Throws UsageError. */
export function findManifest(given: string): string {
  const root = resolve(given);
  if (isManifest(basename(root)) && isFile(root)) return root;
  if (!isFolder(root)) throw new UsageError(message('not-a-submission', { root, manifest: manifestName }));
  const all = searchFolder(root, [manifestName]).programs.flatMap((folder) => manifestIn(folder) ?? []);
  // Whoever names the folder right above a program means that one.
  const near = all.filter((file) => dirname(dirname(file)) === root);
  const [only, other] = near.length > 0 ? near : all;
  if (only === undefined) throw new MissingManifest(root, readdirSync(root).sort());
  if (other === undefined) return only;
  throw new UsageError(message('several-manifests', { root, manifest: manifestName, first: dirname(only) }));
}

/**
 * The program's folder and its manifest: the file given to `--manifest`, or else the program's submission.json.
 * Throws UsageError.
 */
export function locateManifest(given: string, manifestFile?: string): { folder: string; file: string } {
  if (manifestFile === undefined) {
    const file = findManifest(given);
    return { folder: dirname(file), file };
  }
  const [folder, file] = [resolve(given), resolve(manifestFile)];
  if (!isFolder(folder)) throw new UsageError(message('not-a-folder', { folder }));
  if (!isFile(file)) throw new UsageError(message('not-a-manifest', { file, manifest: manifestName }));
  return { folder, file };
}

/** The text of the file, whatever its encoding. Throws UsageError. */
export function readManifest(file: string): string {
  const { size } = statSync(file);
  if (size > bytesMax) throw new UsageError(message('file-too-large', { file, size, bytesMax }));
  try {
    return textOf(readFileSync(file));
  } catch (error) {
    throw new UsageError(message('unreadable-file', { file, error: phraseOfError(error) }), { cause: error });
  }
}

/** Maelstrom manifests have their own schema (targets/maelstrom/submission.ts). */
export function isForMaelstrom(manifest: Json | undefined): boolean {
  const transport = isObject(manifest) ? manifest['transport'] : undefined;
  return typeof transport === 'string' && transport.toLowerCase() === 'maelstrom';
}

function manifestIn(folder: string): string | undefined {
  const names = readdirSync(folder).sort();
  const name = names.includes(manifestName) ? manifestName : names.find(isManifest);
  return name === undefined || !isFile(join(folder, name)) ? undefined : join(folder, name);
}

function isManifest(name: string): boolean {
  return name.toLowerCase() === manifestName;
}

export function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function describeMissing(root: string, names: readonly string[], model?: string): Phrase {
  const rest = names.length > listedMax ? message('more-files', { count: names.length - listedMax }) : '';
  const found =
    names.length === 0 ? message('nothing') : phrase`${names.slice(0, listedMax).join(', ')}${rest}`;
  const nearest = closest(manifestName, names);
  const hint =
    nearest === null ? '' : phrase`\n${message('rename-manifest', { nearest, manifest: manifestName })}`;
  return joined(
    [
      message('no-manifest', { root, manifest: manifestName, found, advice: hint }),
      exampleManifest(model, names),
      message('run-init'),
    ],
    '\n',
  );
}

/** The nearest folder that contains a submission.json, searching upwards from this folder. */
export function findSubmissionAbove(folder: string): string | undefined {
  if (existsSync(join(folder, manifestName))) return folder;
  const parent = dirname(folder);
  return parent === folder ? undefined : findSubmissionAbove(parent);
}
