/** A minimal Maelstrom node: it acknowledges every request, and forwards each broadcast once to all other nodes. */
let rest = '';
let self = '';
/** @type {readonly string[]} */
let others = [];

/** @typedef {{ type: string, msg_id?: number, node_id?: string, node_ids?: string[], message?: unknown }} Body */

/** @type {(dest: string, body: object) => string} */
const line = (dest, body) => `${JSON.stringify({ src: self, dest, body })}\n`;

/** Returns the output for one input line. @type {(text: string) => string} */
function answer(text) {
  const { src, body } = /** @type {{ src: string, body: Body }} */ (JSON.parse(text));
  const { type, msg_id: id, node_id: name, node_ids: all, message } = body;
  if (type === 'news') return '';
  self = name ?? self;
  others = all?.filter((node) => node !== self) ?? others;
  const news = type === 'broadcast' ? others.map((node) => line(node, { type: 'news', message })) : [];
  return line(src, { ...body, type: `${type}_ok`, in_reply_to: id }) + news.join('');
}

process.stdin.setEncoding('utf8').on('data', (/** @type {string} */ chunk) => {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop() ?? '';
  const answers = lines.map(answer).join('');
  if (answers !== '') process.stdout.write(answers);
});
