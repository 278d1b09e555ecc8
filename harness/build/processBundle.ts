/**
 * Compiles the programs that make up a cluster, so that each starts in well under 200 ms; a TypeScript loader alone
 * would take several times that. Route and message schemas are precompiled too, so ajv is not bundled.
 */
import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build, type Metafile, type Plugin } from 'esbuild';
import { copyFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { schemaSettings, type NamedSchema } from '../../nodes/host/compile.ts';
import { schemasOf, type ModelSchemas } from '../../nodes/host/validation.ts';
import { frontModels, models } from '../../nodes/index.ts';
import { HarnessError } from '../contract/exit.ts';
import { settingsFor } from './compiled.js';

export interface ProcessSettings {
  /** Entry points by program name. */
  readonly entries: Readonly<Record<string, string>>;
  /** The models that these programs can run (default: all). */
  readonly models?: readonly ModelSchemas[];
}

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** The programs that every cluster needs. */
export const processEntries = {
  node: pathOf('../../nodes/host/main.ts'),
  supervisor: pathOf('../runtime/process/supervisor.ts'),
};

/** The gRPC definition that nodes load. It is copied next to the bundle that reads it. */
const grpcDefinition = pathOf('../../nodes/host/kv.proto');
/** Bundled CommonJS packages need `require` to load Node's built-in modules. */
const requireForPackages =
  "import * as forPackages from 'node:module'; const require = forPackages.createRequire(import.meta.url);";

/** Writes `<name>.mjs` for each entry. Shared code, and code that only some nodes load, go into separate chunks. */
export async function bundleProcesses(folder: string, settings: ProcessSettings): Promise<Metafile> {
  const { entries, models: described = [...models, ...frontModels] } = settings;
  try {
    const { metafile } = await build({
      ...settingsFor('esm'),
      absWorkingDir: pathOf('../..'),
      metafile: true,
      entryPoints: { ...entries },
      outdir: folder,
      splitting: true,
      // Keeps class and function names readable in stack traces.
      keepNames: true,
      plugins: [precompiledSchemas],
      banner: { js: requireForPackages },
    });
    await Promise.all(
      described.map((model) => compileSchemas(join(folder, `${model.name}.schemas.cjs`), model)),
    );
    copyFileSync(grpcDefinition, join(folder, 'kv.proto'));
    return metafile;
  } catch (error) {
    throw new HarnessError(`the node program could not be compiled: ${(error as Error).message}`);
  }
}

/** Replaces nodes/host/compile.ts, which would load ajv. A node loads only its own model's precompiled validators. */
const precompiledSchemas: Plugin = {
  name: 'schemas-beside',
  setup(setup) {
    const replaced = pathOf('../../nodes/host/compile.ts');
    const contents = `import { createRequire } from 'node:module';
export const compileSchemas = ([first]) =>
  first === undefined ? new Map() : createRequire(import.meta.url)(\`./\${first.name.split(' ', 1)}.schemas.cjs\`).compiled;`;
    setup.onLoad({ filter: /compile\.ts$/ }, ({ path }) =>
      path === replaced ? { contents, loader: 'js' } : undefined,
    );
  },
};

async function compileSchemas(outfile: string, model: ModelSchemas): Promise<void> {
  const contents = schemaModule(schemasOf(model));
  const stdin = { contents, resolveDir: dirname(pathOf('.')) };
  await build({ ...settingsFor('cjs'), stdin, outfile, minify: true });
}

/** The source of a module that exports each schema's validator by name. */
function schemaModule(schemas: readonly NamedSchema[]): string {
  const ajv = new Ajv({ ...schemaSettings, code: { source: true, esm: true } });
  // Without the clone, a schema that two models share would be compiled once but emitted twice under the same name.
  for (const { name, schema } of schemas) ajv.addSchema(structuredClone(schema), name);
  // Export names must not clash with ajv's own identifiers, such as `schema11`.
  const exported = Object.fromEntries(schemas.map(({ name }, at) => [`route${at}`, name]));
  const entries = schemas.map(({ name }, at) => `[${JSON.stringify(name)}, route${at}]`);
  // standaloneCode is a CommonJS export, which TypeScript and Node interpret differently.
  const code = (standaloneCode as unknown as typeof standaloneCode.default)(ajv, exported);
  return `${code}\nexport const compiled = new Map([${entries.join(', ')}]);`;
}
