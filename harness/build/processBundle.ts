/**
 * Compiles the programs that a cluster consists of, so that each starts in well under 200 ms: a TypeScript loader alone
 * would take several times that. The schemas of all routes and messages are compiled here as well, and ajv itself stays out.
 */
import { Ajv } from 'ajv';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { build, type Metafile, type Plugin } from 'esbuild';
import { copyFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { schemaSettings, type NamedSchema } from '../../nodes/host/compile.ts';
import { schemasOf, type Described } from '../../nodes/host/validation.ts';
import { frontModels, models } from '../../nodes/index.ts';
import { HarnessError } from '../contract/exit.ts';
import { settingsFor } from './compiled.js';

export interface ProcessSettings {
  /** The sources of the programs, by their names. */
  readonly entries: Readonly<Record<string, string>>;
  /** The models whose nodes are started with them; all unless they are given. */
  readonly models?: readonly Described[];
}

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

/** The programs of every cluster. */
export const processEntries = {
  node: pathOf('../../nodes/host/main.ts'),
  supervisor: pathOf('../runtime/process/supervisor.ts'),
};

/** The file that nodes read for gRPC; it stands beside what reads it. */
const grpcDefinition = pathOf('../../nodes/host/kv.proto');
/** Packages ask for modules of Node as CommonJS does. */
const requireForPackages =
  "import * as forPackages from 'node:module'; const require = forPackages.createRequire(import.meta.url);";

/** Writes `<name>.mjs` for each entry, with what they share and what only some nodes load in files of their own. */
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
      // Names of classes and functions stay readable in stack traces.
      keepNames: true,
      plugins: [schemasBeside],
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

/** In place of nodes/host/compile.ts, which would load ajv: a node reads the functions of its own model alone. */
const schemasBeside: Plugin = {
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

async function compileSchemas(outfile: string, model: Described): Promise<void> {
  const contents = schemaModule(schemasOf(model));
  const stdin = { contents, resolveDir: dirname(pathOf('.')) };
  await build({ ...settingsFor('cjs'), stdin, outfile, minify: true });
}

/** A module with the function of each schema, by its name. */
function schemaModule(schemas: readonly NamedSchema[]): string {
  const ajv = new Ajv({ ...schemaSettings, code: { source: true, esm: true } });
  // A schema that two models share would be compiled once, and written out twice under one name.
  for (const { name, schema } of schemas) ajv.addSchema(structuredClone(schema), name);
  // Names that ajv gives to nothing of its own; it has a schema11, too.
  const exported = Object.fromEntries(schemas.map(({ name }, at) => [`route${at}`, name]));
  const entries = schemas.map(({ name }, at) => `[${JSON.stringify(name)}, route${at}]`);
  // standaloneCode is a CommonJS export, which TypeScript and Node see in two different ways.
  const code = (standaloneCode as unknown as typeof standaloneCode.default)(ajv, exported);
  return `${code}\nexport const compiled = new Map([${entries.join(', ')}]);`;
}
