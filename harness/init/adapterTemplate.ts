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
    count: 'Devuelve el valor del contador.',
  },
};

const imports = "import { NotApplied } from 'ordeal';";

const setup = (comments: Comments): string => `  // ${comments.setup}
  // async setup(first) {
  //   for (const node of first.nodes.slice(1))
  //     await send(first, 'POST', '/join', { address: first.peerUrl(node) });
  // },
`;

const register = (comments: Comments): string => `    // ${comments.write}
    async write(node, { key, value }) {
      // await send(node, 'PUT', \`/kv/\${key}\`, { value });
      throw unfinished('write');
    },

    // ${comments.read}
    async read(node, { key }) {
      // const text = await send(node, 'GET', \`/kv/\${key}\`);
      // return text === null ? null : JSON.parse(text).value;
      throw unfinished('read');
    },
`;

const counter = (comments: Comments): string => `    async increment(node, { amount }) {
      // await send(node, 'POST', '/add', { amount });
      throw unfinished('increment');
    },

    // ${comments.count}
    async count(node) {
      // return JSON.parse(await send(node, 'GET', '/total')).total;
      throw unfinished('count');
    },
`;

const calls = (comments: Comments): string => `    // ${comments.write}
    async write(node, { key, value }) {
      // await node.call('/kv.Store/Execute', { command: \`SET \${key} \${value}\` });
      throw unfinished('write');
    },

    // ${comments.read}
    async read(node, { key }) {
      // return (await node.call('/kv.Store/Execute', { command: \`GET \${key}\` })).result || null;
      throw unfinished('read');
    },
`;

const overLines = (comments: Comments): string => `    // ${comments.write}
    async write(node, { key, value }) {
      // const reply = await overTcp(node, { request: \`SET \${key} \${value}\\n\` }, isLine);
      // if (reply !== 'OK\\n') throw new Error(reply);
      throw unfinished('write');
    },

    // ${comments.read}
    async read(node, { key }) {
      // const reply = await overTcp(node, { request: \`GET \${key}\\n\` }, isLine);
      // return reply === 'NONE\\n' ? null : /^VALUE (.+)\\n/.exec(reply)[1];
      throw unfinished('read');
    },
`;

/** For a store that speaks neither HTTP nor gRPC. */
export function tcpTemplate(language: Language): string {
  const comments = commentsIn[language];
  return `// ${comments.about}
${tcpImports}

// ${comments.notApplied}
const unfinished = (name) => new NotApplied(\`fill in \${name} in the adapter\`);

const isLine = (reply) => reply.endsWith('\\n');

export default {
  connect: (node) => node,
  operations: {
${overLines(comments)}  },
};

${overTcp}
`;
}

export function adapterTemplate(gap: Gap, isCounter: boolean, language: Language): string {
  const comments = commentsIn[language];
  const requests = isCounter ? counter : register;
  const body =
    gap !== 'setup'
      ? `${setup(comments)}\n  operations: {\n${gap === 'calls' ? calls(comments) : requests(comments)}  },\n`
      : `${setup(comments)}  // ${comments.noSetup}\n  async setup() {\n    throw unfinished('setup');\n  },\n`;
  return `// ${comments.about}
${imports}

// ${comments.notApplied}
const unfinished = (name) => new NotApplied(\`fill in \${name} in the adapter\`);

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
