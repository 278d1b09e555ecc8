/**
 * One guest's CommonJS modules. Most come from the bundle. A `require` that the bundler could not follow is resolved when it
 * runs, from the file that makes it, and gets the same instances.
 */
import { createRequire, isBuiltin, Module } from 'node:module';
import { basename, dirname, extname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compileFunction, Script } from 'node:vm';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { VirtualFile } from '../files.ts';
import type { Machine } from '../machine.ts';
import { packageFolders } from './packageFiles.ts';
import type { Realm } from './realm.ts';
import { guard } from './unsupported.ts';

export type Require = (name: string) => unknown;

interface Parts {
  readonly machine: Machine;
  readonly realm: Realm;
  /** For built-in modules. */
  readonly require: Require;
}

interface GuestModule {
  exports: unknown;
  loaded: boolean;
}

/** The code of a file. */
type Body = (exports: unknown, module: GuestModule) => void;

const realRequire = createRequire(process.execPath);
/** Node adds `paths` when it loads the file. */
const realModule = Object.assign(new Module(''), { paths: [] });

export class CommonJs {
  private readonly parts: Parts;
  private readonly machine: Machine;
  /** By path. Null for a file that shares the bundle's scope, such as an ES module. */
  private readonly bundled = new Map<string, Body | null>();
  /** `require.cache`. */
  private readonly cache = Object.create(null) as Record<string, GuestModule>;
  private readonly requires = new Map<string, Require>();
  private readonly modulePrototype = guard({ isPreloading: false }, realModule, (name) =>
    this.unsupported(`module.${name}`),
  );
  private main: object | undefined;
  /** The errors that came out of a module's own code. */
  private readonly nestedErrors = new WeakSet<object>();

  constructor(parts: Parts) {
    this.parts = parts;
    this.machine = parts.machine;
  }

  /** A bundle calls this first. */
  begin(main: object, unwrapped: readonly string[]): void {
    this.main ??= main;
    for (const file of unwrapped) this.bundled.set(file, null);
  }

  /** Replaces esbuild's `__commonJS`. The one key of `wrapper` is a path from `folder`. */
  define(folder: string, wrapper: Readonly<Record<string, Body>>): () => unknown {
    const [path, body] = Object.entries(wrapper)[0]!;
    const file = resolve(folder, path);
    this.bundled.set(file, body);
    return () => (this.cache[file] ?? this.evaluate(file, this.savedJson(file) ?? body)).exports;
  }

  requireOf(from: string | URL): Require {
    const file = pathOf(String(from));
    const require = this.requires.get(file) ?? this.createRequire(file);
    this.requires.set(file, require);
    return require;
  }

  /** An `import()` that became a `require`. Node has another code for a module that it cannot import. */
  importLazily(load: () => unknown): Promise<unknown> {
    return this.parts.realm.global.Promise.resolve().then(() => {
      try {
        return load();
      } catch (error) {
        if (isAbsence(error) && !this.nestedErrors.has(error)) error.code = 'ERR_MODULE_NOT_FOUND';
        throw error;
      }
    });
  }

  refuse(name: string): never {
    return this.unsupported(message('computed-require', { name }).text);
  }

  unsupported(feature: string): never {
    return this.machine.unsupported(feature);
  }

  readonly resolveImport = (): never => this.unsupported('import.meta.resolve');

  private createRequire(from: string): Require {
    const require: Require = (name) => {
      if (isBuiltin(name) || name.startsWith('node:')) return this.parts.require(name);
      const file = this.locate(pathOf(name), from);
      return (this.cache[file] ?? this.evaluate(file, this.bodyOf(file) ?? this.refuse(name))).exports;
    };
    Object.assign(require, { main: this.main, cache: this.cache, resolve: createRequire(from).resolve });
    return guard(require, realRequire, (name) => this.unsupported(`require.${name}`));
  }

  /** Packages probe for optional ones, and expect Node's error if they are not installed. */
  private locate(name: string, from: string): string {
    try {
      return createRequire(from).resolve(name);
    } catch (error) {
      // A computed `import()` arrives here too, which also takes URLs and packages that `require` does not.
      const isAbsent = isAbsence(error) && !/^\w\w+:|\?/.test(name);
      if (isAbsent && !this.mayBeVirtual(name, from)) throw error;
      return this.refuse(name);
    }
  }

  /** Node looks only at the real disk, which lacks what the program has written. */
  private mayBeVirtual(name: string, from: string): boolean {
    if (!name.startsWith('.') && !isAbsolute(name)) return false;
    const path = resolve(dirname(from), name);
    const siblings = this.machine.files().list(dirname(path));
    return siblings.some((one) => [one, basename(one, extname(one))].includes(basename(path)));
  }

  /** Null unless the file is JSON or plain CommonJS. */
  private bodyOf(file: string): Body | null {
    const bundled = this.bundled.get(file);
    if (bundled !== undefined) return this.savedJson(file) ?? bundled;
    const files = this.machine.files();
    files.expose(packageFolders([file], this.machine.script));
    const entry = files.get(file);
    if (!(entry instanceof VirtualFile) || !/\.(c?js|json)$/.test(file)) return null;
    if (file.endsWith('.json')) return this.jsonBody(entry);
    const text = entry.content.toString().replace(/^\uFEFF?(#!.*)?/, '');
    const { global } = this.parts.realm;
    if (!isPlainScript(text)) return null;
    const source = `(function (exports, require, module, __filename, __dirname) {${text}\n})`;
    const run = new Script(source, { filename: file }).runInContext(global) as (...args: unknown[]) => void;
    return (exports, module) => run.call(exports, exports, this.requireOf(file), module, file, dirname(file));
  }

  /** Programs save their state as JSON and `require` it, but the bundle has the file as it was handed in. */
  private savedJson(file: string): Body | undefined {
    if (!file.endsWith('.json') || this.machine.sharedFolder !== undefined) return undefined;
    const saved = this.machine.files().touched(file);
    return saved && this.jsonBody(saved);
  }

  private jsonBody({ content }: VirtualFile): Body {
    const text = content.toString().replace(/^\uFEFF/, '');
    return (_, module) => void (module.exports = this.parts.realm.global.JSON.parse(text));
  }

  private evaluate(file: string, body: Body): GuestModule {
    const module = {
      __proto__: this.modulePrototype,
      id: file === this.machine.script ? '.' : file,
      filename: file,
      path: dirname(file),
      parent: file === this.machine.script ? null : this.main,
      exports: new this.parts.realm.global.Object(),
      loaded: false,
      require: (name: string) => this.requireOf(file)(name),
    };
    this.cache[file] = module;
    try {
      body(module.exports, module);
    } catch (error) {
      delete this.cache[file];
      if (isAbsence(error)) this.nestedErrors.add(error);
      throw error;
    }
    module.loaded = true;
    return module;
  }
}

function isAbsence(error: unknown): error is NodeJS.ErrnoException {
  return (error as NodeJS.ErrnoException | undefined)?.code === 'MODULE_NOT_FOUND';
}

function pathOf(name: string): string {
  return name.startsWith('file:') ? fileURLToPath(name) : name;
}

/** A context cannot `import()`. `export(` is valid wherever `import(` is something else: in a comment, a text or a method. */
function isPlainScript(text: string): boolean {
  return orElse(() => Boolean(compileFunction(text.replaceAll(/\bimport(?=\s*\()/g, 'export'))), false);
}
