/** The adapter that `init` leaves for the user to fill in. Until then it throws, so that no run can reach a verdict. Pure. */

/** `operations`: no request was found. `calls`: nor for its gRPC service. `setup`: the nodes did not form a cluster. */
export type Gap = 'operations' | 'calls' | 'setup';

const imports = "import { NotApplied } from 'ordeal';";

const setup = `  // Runs once all nodes listen, and is retried until it succeeds. Use it if the nodes must be told about each other.
  // async setup(first) {
  //   for (const node of first.nodes.slice(1))
  //     await send(first, 'POST', '/join', { address: first.peerUrl(node) });
  // },
`;

const register = `    // Return once the program has acknowledged the write.
    async write(node, { key, value }) {
      // await send(node, 'PUT', \`/kv/\${key}\`, { value });
      throw unfinished('write');
    },

    // Return the value, or null if the key does not exist.
    async read(node, { key }) {
      // const text = await send(node, 'GET', \`/kv/\${key}\`);
      // return text === null ? null : JSON.parse(text).value;
      throw unfinished('read');
    },
`;

const counter = `    async increment(node, { amount }) {
      // await send(node, 'POST', '/add', { amount });
      throw unfinished('increment');
    },

    // Return the counter's value.
    async count(node) {
      // return JSON.parse(await send(node, 'GET', '/total')).total;
      throw unfinished('count');
    },
`;

const calls = `    // Return once the program has acknowledged the write.
    async write(node, { key, value }) {
      // await node.call('/kv.Store/Execute', { command: \`SET \${key} \${value}\` });
      throw unfinished('write');
    },

    // Return the value, or null if the key does not exist.
    async read(node, { key }) {
      // return (await node.call('/kv.Store/Execute', { command: \`GET \${key}\` })).result || null;
      throw unfinished('read');
    },
`;

export function adapterTemplate(gap: Gap, isCounter: boolean): string {
  const requests = isCounter ? counter : register;
  const body =
    gap !== 'setup'
      ? `${setup}\n  operations: {\n${gap === 'calls' ? calls : requests}  },\n`
      : `${setup}  // If they need no such request, remove "client" from submission.json.\n  async setup() {\n    throw unfinished('setup');\n  },\n`;
  return `// A client adapter: it tells Ordeal how to talk to this program. Replace each \`throw unfinished(…)\` with your own
// requests. The commented ones are only examples. See "Client adapters" in harness/docs/your-program.md.
${imports}

// Throw NotApplied only if a request certainly had no effect. After any other error, the outcome is unknown.
const unfinished = (name) => new NotApplied(\`fill in \${name} in the adapter\`);

// Returns the text of the response, or null if a GET finds nothing.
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
