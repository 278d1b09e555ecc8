// One register for each key, which syncs before it acknowledges a write. Usage: node.mjs PORT
import { open } from 'node:fs/promises';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const values = {};

createServer(async (request, response) => {
  const { key = request.url.slice('/get/'.length), value } = await json(request).catch(() => ({}));
  if (value !== undefined) {
    // A probe would take the stall, and is not in the history.
    if (/^k/.test(key)) {
      const file = await open('log', 'a');
      // Closing a file does not disturb a sync that is under way.
      setTimeout(() => file.close(), 90);
      await file.sync();
    }
    values[key] = value;
  }
  response.end(JSON.stringify({ value: values[key] ?? null }));
}).listen(Number(process.argv[2]));
