// Passes every request on to the first node, so it serves nobody while that node's disk fails.
import { createServer, request } from 'node:http';

const [port, first] = process.argv.slice(2);

createServer((incoming, response) => {
  const { method, url, headers } = incoming;
  const passed = request(first.split(',')[0] + url, { method, headers }, (answer) =>
    answer.pipe(response.writeHead(answer.statusCode)),
  );
  incoming.pipe(passed.on('error', () => response.destroy()));
}).listen(Number(port));
