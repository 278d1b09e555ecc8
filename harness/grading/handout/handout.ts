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
  const manifest = {
    name: 'my-node',
    model,
    ...(model === 'quorum' && { api: 'key-value' }),
    run: [program, file, '--id', '{id}', '--port', '{port}', '--peers', '{peerPorts}'],
  };
  return {
    'submission.json': `${JSON.stringify(manifest, null, 2)}\n`,
    'rubric.yaml': stringify(publicPart(rubric), { lineWidth: 120 }),
    'README.md': contract({ rubric, model, file, program, language }),
  };
}

/** Drops hidden seeds and items. */
export function publicPart({ seeds, items, ...rubric }: Rubric): Rubric {
  const open = items.filter(({ visibility = 'visible' }) => visibility === 'visible');
  return { ...rubric, ...(seeds?.public && { seeds: { public: seeds.public } }), items: open };
}

interface Contract {
  readonly rubric: Rubric;
  readonly model: string;
  readonly file: string;
  readonly program: string;
  readonly language: string;
}

function contract({ rubric, model, file, program, language }: Contract): string {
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
  const table = routes.map(([request, answer]) => `| \`${request}\` | ${answer} |`).join('\n');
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

\`${file}\` is a node of a cluster. It starts and answers, but each node is alone. Make them one system. Any language will do:
\`submission.json\` says how a node is started.

| a node is asked | it answers |
|---|---|
${table}

What nodes say to each other is up to you. They reach each other only by the ports that they are given, and some of them will
be cut off, paused or killed. A node that was killed is started again in the same folder.

## Try it

\`\`\`sh
${start.padEnd(55)}# one node, by hand
npm install /path/to/ordeal.tgz                        # once; your course has the file
npx ordeal jepsen --submission .                       # a cluster under faults
npx ordeal grade . --rubric rubric.yaml                # the points below; --unsafe-no-sandbox for your own program
\`\`\`

| what counts | points |
|---|---|
${items}
`;

const spanish = ({ title, table, items, start, file }: Parts): string => `# ${title}

\`${file}\` es un nodo de un clúster. Arranca y responde, pero cada nodo está solo. Haz de ellos un solo sistema. Sirve cualquier
lenguaje: \`submission.json\` dice cómo se arranca un nodo.

| a un nodo se le pide | responde |
|---|---|
${table}

Lo que se dicen los nodos entre sí es cosa tuya. Solo se alcanzan por los puertos que reciben, y algunos quedarán aislados, en
pausa o caídos. Un nodo caído vuelve a arrancar en la misma carpeta.

## Pruébalo

\`\`\`sh
${start.padEnd(55)}# un nodo, a mano
npm install /path/to/ordeal.tgz                        # una vez; el curso tiene el archivo
npx ordeal jepsen --submission .                       # un clúster con fallos
npx ordeal grade . --rubric rubric.yaml --language es  # los puntos de abajo; --unsafe-no-sandbox para tu propio programa
\`\`\`

| qué cuenta | puntos |
|---|---|
${items}
`;
