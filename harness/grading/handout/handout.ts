/** The files of a hand-out besides the starter node: submission.json, the public rubric and a README. */
import { stringify } from 'yaml';
import { textIn, type Rubric } from '../../contract/grading.ts';

export interface HandoutSpec {
  readonly rubric: Rubric;
  readonly model: string;
  readonly template: Template;
  readonly language: string;
}

/** The interpreter and file extension of each starter node. */
const templates = {
  python: { program: 'python3', ending: 'py' },
  node: { program: 'node', ending: 'mjs' },
} as const;
export type Template = keyof typeof templates;
export const templateNames = Object.keys(templates) as readonly Template[];

/** The starter node for a model: its file in this folder, and its name in the hand-out. */
export function skeletonOf(
  model: string,
  template: Template,
): { readonly source: string; readonly name: string } {
  const { ending } = templates[template];
  return { source: `${model === 'crdt' ? 'counter' : 'store'}.${ending}`, name: `node.${ending}` };
}

/** File contents by name. */
export function handoutFiles({
  rubric,
  model,
  template,
  language,
}: HandoutSpec): Readonly<Record<string, string>> {
  const { program } = templates[template];
  const { name: file } = skeletonOf(model, template);
  const published = publicPart(rubric);
  const manifest = {
    name: 'my-node',
    model,
    ...(model === 'quorum' && { api: 'key-value' }),
    run: [program, file, '--id', '{id}', '--port', '{port}', '--peers', '{peerPorts}'],
  };
  return {
    'submission.json': `${JSON.stringify(manifest, null, 2)}\n`,
    'rubric.yaml': stringify(published, { lineWidth: 120 }),
    'README.md': readme({ rubric: published, model, file, program, language }),
  };
}

/** Drops hidden seeds and items. */
function publicPart({ seeds, items, ...rubric }: Rubric): Rubric {
  const open = items.filter(({ visibility = 'visible' }) => visibility === 'visible');
  return { ...rubric, ...(seeds?.public && { seeds: { public: seeds.public } }), items: open };
}

interface ReadmeSpec {
  readonly rubric: Rubric;
  readonly model: string;
  readonly file: string;
  readonly program: string;
  readonly language: string;
}

function readme({ rubric, model, file, program, language }: ReadmeSpec): string {
  const routes =
    model === 'crdt'
      ? [
          ['GET /value', '200 {"value": 5}'],
          ['POST /increment {"amount": 5}', '200'],
        ]
      : [
          ['GET /get/KEY', '200 {"value": 1}, 404'],
          ['POST /put {"key": "k", "value": 1}', '200'],
          ...(['raft', 'leader-follower'].includes(model)
            ? [['POST /cas {"key": "k", "from": 1, "to": 2}', '200, 409']]
            : []),
        ];
  const table = routes.map(([request, response]) => `| \`${request}\` | ${response} |`).join('\n');
  const items = rubric.items.map((item) => `| ${textIn(item.title, language)} | ${item.points} |`).join('\n');
  const start = `${program} ${file} --id 1 --port 5001 --peers 5002,5003`;
  const title = textIn(rubric.title, language);
  return language === 'es'
    ? spanish({ title, table, items, start, file })
    : english({ title, table, items, start, file });
}

interface Parts {
  readonly title: string;
  readonly table: string;
  readonly items: string;
  readonly start: string;
  readonly file: string;
}

const english = ({ title, table, items, start, file }: Parts): string => `# ${title}

\`${file}\` is one node of a cluster. It serves requests, but does not replicate anything yet. Your task is to make the nodes work
together as one system. You may use any language: \`submission.json\` tells Ordeal how to start a node.

| Request | Response |
|---|---|
${table}

The protocol between nodes is up to you, but they must use only the ports they are given. The tests will partition, pause and kill
nodes. A killed node restarts in the same folder, so its files survive.

## Test your node

\`\`\`sh
${start.padEnd(55)}# run a single node
npm install /path/to/ordeal.tgz                        # once; your instructor provides this file
npx ordeal jepsen --submission .                       # test a cluster under faults
npx ordeal grade . --rubric rubric.yaml                # compute your score
\`\`\`

If \`grade\` reports that the sandbox is unavailable, add \`--unsafe-no-sandbox\`. Your program then runs with your own permissions.

## Rubric

| Item | Points |
|---|---|
${items}
`;

const spanish = ({ title, table, items, start, file }: Parts): string => `# ${title}

\`${file}\` es un nodo de un clúster. Atiende solicitudes, pero todavía no replica nada. Tu tarea es lograr que los nodos funcionen
como un solo sistema. Puedes usar cualquier lenguaje: \`submission.json\` le indica a Ordeal cómo iniciar un nodo.

| Solicitud | Respuesta |
|---|---|
${table}

Tú decides el protocolo entre los nodos, pero solo deben usar los puertos que reciben. Las pruebas provocan particiones, pausas y
caídas. Un nodo caído se reinicia en la misma carpeta, así que conserva sus archivos.

## Prueba tu nodo

\`\`\`sh
${start.padEnd(55)}# ejecutar un solo nodo
npm install /path/to/ordeal.tgz                        # una vez; tu docente proporciona este archivo
npx ordeal jepsen --submission .                       # probar un clúster con fallos
npx ordeal grade . --rubric rubric.yaml --language es  # calcular tu nota
\`\`\`

Si \`grade\` indica que el aislamiento (sandbox) no está disponible, añade \`--unsafe-no-sandbox\`. Tu programa se ejecutará con tus permisos.

## Rúbrica

| Criterio | Puntos |
|---|---|
${items}
`;
