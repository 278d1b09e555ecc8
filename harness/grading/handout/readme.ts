/** The README of a hand-out, in English and Spanish. */
import { studentPackageName } from '../../build/teacherOnly.ts';
import { textIn, toolLabel, type Rubric, type ToolVersion } from '../../contract/grading.ts';
import { commandIn } from '../../text/commandIn.ts';
import { fileOf } from '../rubrics/rubricFiles.ts';
import { programsOf } from '../trials/plan.ts';
import { functionsOf } from '../rubrics/functions.ts';
import { shellCommand } from '../../text/shellQuote.ts';

export interface Assignment {
  readonly rubric: Rubric;
  readonly language: string;
  readonly tools: readonly ToolVersion[];
  /** What the adapter and the functions import. */
  readonly packages?: readonly string[];
}

interface ReadmeSpec extends Assignment {
  readonly model: string | undefined;
  readonly starter: { readonly name: string; readonly program: string } | undefined;
}

const raftState = '{"role": "leader", "term": 3, "votedFor": 2, "commit": 2, "log": [1, 1, 3]}';

const english = {
  starter: (
    file: string,
  ) => `\`${file}\` is one node of a cluster. It serves requests, but does not replicate anything yet. Your task is to make the nodes work
together as one system.`,
  ownManifest: 'You may use any language: `submission.json` tells Ordeal how to start a node.',
  fixedManifest:
    '`submission.json` shows how your program is started. Hand in only your code: grading ignores your changes to this file.',
  adapter: (file: string) =>
    `\`${file}\` shows the requests that your program must serve. Grading ignores your changes to this file.`,
  functions: (files: string) =>
    `The tests in ${files} show what your program must do, and how soon. Grading ignores your changes to them.`,
  overlay: (folder: string) =>
    `The course supplies the files in \`${folder}\`, and they are already in place. Grading replaces your copies of them.`,
  routes: ['Request', 'Response'],
  failures:
    'A node that cannot complete a request responds with 503, which means that a write may or may not take effect.',
  leaders: `A follower may forward a request to the leader, or reject it with 421 and \`{"leader": "n2"}\`, which guarantees that the request had no
effect. \`GET /leader\` is optional and lets tests target the leader with faults. It returns \`{"leader": 2, "term": 5}\`, with a null leader during an election.`,
  refusals:
    'A cas gets 409 only if the key did not hold `from` at some moment of the request. Tests check that, so use another status for anything else.',
  state:
    '`GET /state` returns any JSON object. Ordeal requests it often, and its report shows how the state of each node changed.',
  raftState: `Return \`${raftState}\`, where \`log\` has the term of each entry from index 1.
After a snapshot, add \`logFrom\`, the index of the first entry in \`log\`. You may also count entries or nodes from 0, or start \`log\` with a
placeholder of term 0, as long as you do so throughout.
Ordeal then finds the leader there, and checks Raft's invariants, such as one leader in each term.`,
  stateAtomic:
    'Read all its fields at one moment, under the lock that guards them: a single response can show that an invariant is broken.',
  stateRequired:
    'The rubric requires this state: if it is missing or does not follow the node, you cannot earn the items that check it.',
  faults: `The protocol between nodes is up to you, but they must use only the ports they are given. The tests will partition, pause and kill
nodes. A killed node restarts in the same folder, so its files survive.`,
  sizes:
    'Most tests use three nodes, but some random runs use four or five. Take the size of the cluster from the list of peers.',
  anySpeed:
    'Speed does not count: the tests adapt to your timeouts, as long as no step takes your program more than 30 s.',
  speedLimit: (seconds: number) =>
    `Speed counts: with one node down, your cluster must serve each request within ${seconds} s, including any election.`,
  statedTools: (
    tools: string,
  ) => `Your program is graded with ${tools}, and loses points if it needs another version.
\`grade\` requires the same versions of you, unless you remove \`toolchain\` from \`rubric.yaml\`.`,
  foundTools: (tools: string) =>
    `Your instructor's machine has ${tools}. Ask before you use features of a newer version.`,
  course: 'Each folder has one assignment. Hand in this folder with all of them, under the same names.',
  test: 'Test your node',
  setUp: (
    file: string,
  ) => `You need Node.js 26.1 or newer, and your instructor's \`${file}\`. Save that file next to this folder, and run
these commands in this folder. Do not hand in \`node_modules\`, \`runs\` or \`grades\`.
Keep \`--no-install\`: the name \`ordeal\` on npm is not this tool's, so npx must not download it.`,
  steps: ['run a single node', 'install Ordeal', 'test a cluster under faults', 'compute your score'],
  sandbox:
    'If `grade` reports that the sandbox is unavailable, add `--unsafe-no-sandbox`. Your program then runs with your own permissions.',
  rubric: 'Rubric',
  items: ['Item', 'Points'],
};

const spanish: typeof english = {
  starter: (
    file,
  ) => `\`${file}\` es un nodo de un clúster. Atiende solicitudes, pero todavía no replica nada. Tu tarea es lograr que los nodos funcionen
como un solo sistema.`,
  ownManifest: 'Puedes usar cualquier lenguaje: `submission.json` le indica a Ordeal cómo iniciar un nodo.',
  fixedManifest:
    '`submission.json` muestra cómo se inicia tu programa. Entrega solo tu código: la evaluación ignora tus cambios en este archivo.',
  adapter: (file) =>
    `\`${file}\` muestra las solicitudes que debe atender tu programa. La evaluación ignora tus cambios en este archivo.`,
  functions: (files) =>
    `Las pruebas de ${files} muestran qué debe hacer tu programa, y en cuánto tiempo. La evaluación ignora tus cambios en ellas.`,
  overlay: (folder) =>
    `El curso proporciona los archivos de \`${folder}\`, que ya están en su sitio. La evaluación reemplaza tus copias de ellos.`,
  routes: ['Solicitud', 'Respuesta'],
  failures:
    'Un nodo que no puede completar una solicitud responde con 503, que significa que una escritura puede tener efecto o no.',
  leaders: `Un seguidor puede reenviar una solicitud al líder, o rechazarla con 421 y \`{"leader": "n2"}\`, lo que garantiza que la solicitud no tuvo efecto.
\`GET /leader\` es opcional y permite que las pruebas dirijan los fallos al líder. Devuelve \`{"leader": 2, "term": 5}\`, con un líder nulo durante una elección.`,
  refusals:
    'Un cas recibe 409 solo si la clave no tenía `from` en algún momento de la solicitud. Las pruebas lo comprueban, así que usa otro estado para todo lo demás.',
  state:
    '`GET /state` devuelve cualquier objeto JSON. Ordeal lo consulta a menudo, y su informe muestra cómo cambió el estado de cada nodo.',
  raftState: `Devuelve \`${raftState}\`, donde \`log\` tiene el término de cada entrada desde el índice 1.
Tras una instantánea, añade \`logFrom\`, el índice de la primera entrada de \`log\`. También puedes contar las entradas o los nodos desde 0, o empezar
\`log\` con una entrada de relleno de término 0, siempre que lo hagas de forma coherente.
Así Ordeal encuentra al líder y comprueba los invariantes de Raft, como que haya un solo líder por término.`,
  stateAtomic:
    'Lee todos sus campos en un mismo momento, con el cerrojo que los protege: una sola respuesta puede mostrar que se viola un invariante.',
  stateRequired:
    'La rúbrica exige este estado: si falta o no refleja el nodo, no puedes obtener los criterios que lo comprueban.',
  faults: `Tú decides el protocolo entre los nodos, pero solo deben usar los puertos que reciben. Las pruebas provocan particiones, pausas y
caídas. Un nodo caído se reinicia en la misma carpeta, así que conserva sus archivos.`,
  sizes:
    'La mayoría de las pruebas usan tres nodos, pero algunas ejecuciones aleatorias usan cuatro o cinco. Deduce el tamaño del clúster de la lista de pares.',
  anySpeed:
    'La velocidad no cuenta: las pruebas se adaptan a tus tiempos de espera, siempre que ningún paso le lleve a tu programa más de 30 s.',
  speedLimit: (seconds) =>
    `La velocidad cuenta: con un nodo caído, tu clúster debe atender cada solicitud en un máximo de ${seconds} s, incluida cualquier elección.`,
  statedTools: (tools) => `Tu programa se evalúa con ${tools}, y pierde puntos si necesita otra versión.
\`grade\` te exige las mismas versiones, salvo que quites \`toolchain\` de \`rubric.yaml\`.`,
  foundTools: (tools) =>
    `La máquina de tu docente tiene ${tools}. Pregunta antes de usar características de una versión posterior.`,
  course: 'Cada carpeta tiene una tarea. Entrega esta carpeta con todas ellas, sin cambiarles el nombre.',
  test: 'Prueba tu nodo',
  setUp: (
    file,
  ) => `Necesitas Node.js 26.1 o posterior, y el archivo \`${file}\` de tu docente. Guárdalo junto a esta carpeta, no dentro,
y ejecuta estos comandos en ella. No entregues \`node_modules\`, \`runs\` ni \`grades\`.
No omitas \`--no-install\`: el nombre \`ordeal\` en npm no es de esta herramienta, así que npx no debe descargarlo.`,
  steps: ['ejecutar un solo nodo', 'instalar Ordeal', 'probar un clúster con fallos', 'calcular tu nota'],
  sandbox:
    'Si `grade` indica que el aislamiento (sandbox) no está disponible, añade `--unsafe-no-sandbox`. Tu programa se ejecutará con tus permisos.',
  rubric: 'Rúbrica',
  items: ['Criterio', 'Puntos'],
};

const wordsIn = (language: string): typeof english => (language === 'es' ? spanish : english);

export function readme(spec: ReadmeSpec): string {
  const { rubric, model, starter, language } = spec;
  const words = wordsIn(language);
  const hasLeader = isLeading(model);
  const hasFunctions = functionsOf(rubric).length > 0;
  const runNode = starter && `${starter.program} ${starter.name} --id 1 --port 5001 --peers 5002,5003`;
  const paragraphs = [
    `# ${textIn(rubric.title, language)}`,
    starter && words.starter(starter.name),
    ...aboutProgram(spec),
    ...(starter
      ? [
          table(words.routes, routesOf(model, hasLeader)),
          hasLeader && words.refusals,
          words.failures,
          hasLeader && words.leaders,
        ]
      : []),
    starter && [words.state, ...(model === 'raft' ? [words.raftState] : [])].join('\n'),
    starter && typeof rubric.state === 'object' && rubric.state.atomic === true && words.stateAtomic,
    starter && rubric.state && words.stateRequired,
    model !== undefined && words.faults,
    rubric.nodes === undefined && rubric.items.some(({ random }) => random?.variesSize) && words.sizes,
    // Functions have their own deadlines.
    model !== undefined && (!hasFunctions || rubric.withinSeconds !== undefined) && speedRules(rubric, words),
    ...aboutGrading(
      spec,
      hasFunctions || model === undefined ? selfCheckCommand(rubric) : 'npx --no-install ordeal jepsen .',
      runNode,
    ),
  ];
  return page(paragraphs);
}

/** A unit's statement, followed by what its rubric determines. */
export function unitReadme(statement: string, assignment: Assignment): string {
  const { rubric, language } = assignment;
  return page([
    statement.trim(),
    ...aboutGrading(assignment, selfCheckCommand(rubric)),
    ...aboutProgram(assignment),
    rubric.withinSeconds !== undefined && wordsIn(language).speedLimit(rubric.withinSeconds),
  ]);
}

/** Whether the model's store has a leader, and so a cas. */
export function isLeading(model: string | undefined): boolean {
  return model === 'raft' || model === 'leader-follower';
}

function selfCheckCommand(rubric: Rubric): string {
  const [folder = '.'] = Object.keys(rubric.programs ?? {}).map((program) => `./${program}`);
  return `npx --no-install ordeal sim ${folder} --test all`;
}

export function courseIntroduction({ rubric, language }: Assignment): string {
  const links = Object.entries(rubric.programs ?? {}).map(
    ([name, { title = name }]) => `- \`${name}/\`: [${textIn(title, language)}](${name}/README.md)`,
  );
  return page([`# ${textIn(rubric.title, language)}`, wordsIn(language).course, links.join('\n')]);
}

/** The false ones are left out. */
type Paragraphs = readonly (string | false | undefined)[];

function page(paragraphs: Paragraphs): string {
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

function aboutProgram({ rubric, language, tools }: Assignment): Paragraphs {
  const words = wordsIn(language);
  const aboutTools = rubric.toolchain === undefined ? words.foundTools : words.statedTools;
  const testFiles = [...new Set(functionsOf(rubric).map(fileOf))];
  return [
    rubric.run === undefined ? words.ownManifest : words.fixedManifest,
    tools.length > 0 && aboutTools(tools.map(toolLabel).join(', ')),
    rubric.client && words.adapter(rubric.client),
    testFiles.length > 0 && words.functions(testFiles.map((file) => `\`${file}\``).join(', ')),
    rubric.overlay && words.overlay(rubric.overlay),
  ];
}

function aboutGrading(
  { rubric, language, packages = [] }: Assignment,
  runTests: string,
  runNode?: string,
): Paragraphs {
  const words = wordsIn(language);
  const packageFile = studentPackageName();
  const commands = [
    runNode,
    // `npm init` rejects a folder such as `práctica`. A later `npm install` would remove a package that is not saved, and a
    // required one would fail the build of the hand-in, where this file is missing.
    `npm install --prefix . --save-optional ${shellCommand([`../${packageFile}`, ...packages])}`,
    commandIn(runTests, language),
    commandIn('npx --no-install ordeal grade . --rubric rubric.yaml', language),
  ].flatMap((command, at) => (command === undefined ? [] : [`${command.padEnd(67)} # ${words.steps[at]}`]));
  return [
    `## ${words.test}`,
    words.setUp(packageFile),
    ['```sh', ...commands, '```'].join('\n'),
    words.sandbox,
    `## ${words.rubric}`,
    table(
      words.items,
      rubric.items.map(({ title, points }) => [textIn(title, language), String(points)]),
    ),
  ];
}

/** One sentence, or one for each program if their limits differ. */
function speedRules(rubric: Rubric, words: typeof english): string {
  const sentence = (seconds = rubric.withinSeconds): string =>
    seconds === undefined ? words.anySpeed : words.speedLimit(seconds);
  const programs = [...programsOf(rubric)];
  const limits = programs.map(([, rules]) => rules.withinSeconds);
  if (new Set(limits).size < 2) return sentence(limits[0]);
  return programs.map(([name = '.'], at) => `- \`${name}\`: ${sentence(limits[at])}`).join('\n');
}

function routesOf(model: string | undefined, hasLeader: boolean): readonly (readonly string[])[] {
  if (model === 'crdt')
    return [
      ['`GET /value`', '200 {"value": 5}'],
      ['`POST /increment {"amount": 5}`', '200'],
    ];
  return [
    ['`GET /get/KEY`', '200 {"value": 1}, 404'],
    ['`POST /put {"key": "k", "value": 1}`', '200'],
    ...(hasLeader ? [['`POST /cas {"key": "k", "from": 1, "to": 2}`', '200, 409']] : []),
  ];
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
