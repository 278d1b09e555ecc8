/** The adapter that `init` leaves for the user to fill in. Until then it throws, so that no run can reach a verdict. Pure. */
import type { ByLanguage, Language } from '../contract/language.ts';
import { imports as tcpImports, overTcp } from './replay/transports.ts';

/** `operations`: no request was found. `calls`: nor for its gRPC service. `setup`: the nodes did not form a cluster. */
export type Gap = 'operations' | 'calls' | 'setup';

const english = {
  about:
    'A client adapter: it tells Ordeal how to talk to this program. Replace each `throw unfinished(…)` with your own\n// requests. The commented ones are only examples. See "Client adapters" in harness/docs/your-program.md.',
  notApplied:
    'Throw NotApplied only if a request certainly had no effect. After any other error, the outcome is unknown.',
  send: 'Returns the text of the response, or null if a GET finds nothing.',
  setup:
    'Runs once all nodes listen, and is retried until it succeeds. Use it if the nodes must be told about each other.',
  noSetup: 'If they need no such request, remove "client" from submission.json.',
  write: 'Return once the program has acknowledged the write.',
  read: 'Return the value, or null if the key does not exist.',
  increment: 'Return once the program has acknowledged the increment.',
  count: "Return the counter's value.",
};

type Comments = typeof english;

const commentsIn: ByLanguage<Comments> = {
  en: english,
  es: {
    about:
      'Un adaptador de cliente: le dice a Ordeal cómo hablar con este programa. Sustituye cada `throw unfinished(…)` por tus\n// solicitudes. Las comentadas son solo ejemplos. Consulta "Client adapters" en harness/docs/your-program.md.',
    notApplied:
      'Lanza NotApplied solo si es seguro que la solicitud no tuvo efecto. Tras cualquier otro error, el resultado se desconoce.',
    send: 'Devuelve el texto de la respuesta, o null si un GET no encuentra nada.',
    setup:
      'Se ejecuta cuando todos los nodos escuchan, y se reintenta hasta que funciona. Úsalo si hay que presentarlos entre sí.',
    noSetup: 'Si no necesitan esa solicitud, quita "client" de submission.json.',
    write: 'Termina cuando el programa haya confirmado la escritura.',
    read: 'Devuelve el valor, o null si la clave no existe.',
    increment: 'Termina cuando el programa haya confirmado el incremento.',
    count: 'Devuelve el valor del contador.',
  },
};

const setup = (comments: Comments): string => `  // ${comments.setup}
  // async setup(first) {
  //   for (const node of first.nodes.slice(1))
  //     await send(first, 'POST', '/join', { address: first.peerUrl(node) });
  // },
`;

type Examples = Readonly<Partial<Record<'write' | 'read' | 'increment' | 'count', readonly string[]>>>;

const examples = {
  http: {
    write: ["await send(node, 'PUT', `/kv/${key}`, { value });"],
    read: [
      "const text = await send(node, 'GET', `/kv/${key}`);",
      'return text === null ? null : JSON.parse(text).value;',
    ],
  },
  counter: {
    increment: ["await send(node, 'POST', '/add', { amount });"],
    count: ["return JSON.parse(await send(node, 'GET', '/total')).total;"],
  },
  grpc: {
    write: ["await node.call('/kv.Store/Execute', { command: `SET ${key} ${value}` });"],
    read: ["return (await node.call('/kv.Store/Execute', { command: `GET ${key}` })).result || null;"],
  },
  lines: {
    write: [
      'const reply = await overTcp(node, { request: `SET ${key} ${value}\\n` }, isLine);',
      "if (reply !== 'OK\\n') throw new Error(reply);",
    ],
    read: [
      'const reply = await overTcp(node, { request: `GET ${key}\\n` }, isLine);',
      "return reply === 'NONE\\n' ? null : /^VALUE (.+)\\n/.exec(reply)[1];",
    ],
  },
} satisfies Record<string, Examples>;

const parameters = { write: ', { key, value }', read: ', { key }', increment: ', { amount }', count: '' };

function operations(shown: Examples, comments: Comments): string {
  const methods = (Object.keys(shown) as (keyof Examples)[]).map(
    (name) => `    // ${comments[name]}
    async ${name}(node${parameters[name]}) {
${shown[name]!.map((line) => `      // ${line}\n`).join('')}      throw unfinished('${name}');
    },
`,
  );
  return `  operations: {\n${methods.join('\n')}  },\n`;
}

const preamble = (comments: Comments, imported: string): string => `// ${comments.about}
${imported}

// ${comments.notApplied}
const unfinished = (name) => new NotApplied(\`fill in \${name} in the adapter\`);
`;

/** For a store that speaks neither HTTP nor gRPC. */
export function tcpTemplate(language: Language): string {
  const comments = commentsIn[language];
  return `${preamble(comments, tcpImports)}
const isLine = (reply) => reply.endsWith('\\n');

export default {
  connect: (node) => node,
${operations(examples.lines, comments)}};

${overTcp}
`;
}

export function adapterTemplate(gap: Gap, isCounter: boolean, language: Language): string {
  const comments = commentsIn[language];
  const requests = isCounter ? examples.counter : examples.http;
  const body =
    gap !== 'setup'
      ? `${setup(comments)}\n${operations(gap === 'calls' ? examples.grpc : requests, comments)}`
      : `${setup(comments)}  // ${comments.noSetup}\n  async setup() {\n    throw unfinished('setup');\n  },\n`;
  return `${preamble(comments, "import { NotApplied } from 'ordeal';")}
// ${comments.send}
async function send(node, method, path, body) {
  const json = body !== undefined && { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(node.url + path, { method, ...json });
  const text = await response.text();
  if (response.status === 404 && method === 'GET') return null;
  if (!response.ok) throw new Error(\`\${response.status} \${text}\`);
  return text;
}

export default {
${body}};
`;
}
