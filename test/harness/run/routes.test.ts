import assert from 'node:assert/strict';
import { routeFor, routesIn } from '../../../harness/run/preflight/routes.ts';

const readRoute = (source: string): string | null | undefined => routeFor('read', routesIn(source))?.path;

describe('routes found in source code', () => {
  it('take the key from the path or a query parameter', () => {
    assert.equal(readRoute("@app.route('/leer/<clave>')"), '/leer/{key}');
    assert.equal(readRoute("app.get('/read/:key', read)"), '/read/{key}');
    assert.equal(readRoute("if (url.pathname === '/read') answer(body)"), '/read/{key}');
    assert.equal(readRoute('server.createContext("/leer/", exchange -> answer(exchange));'), '/leer/{key}');
    for (const [route, lookup] of [
      ["@app.route('/get')", "clave = request.args.get('clave')"],
      ["if (url.pathname === '/get')", "data.get(url.searchParams.get('clave'))"],
      ["app.get('/get', (req, res) =>", 'res.json(data[req.query.clave]))'],
      ['@GetMapping("/get")', 'Value get(@RequestParam String clave) {'],
      ["if (request.url.startsWith('/get?'))", "query.get('clave')"],
    ])
      assert.equal(readRoute(`${route}\n${lookup}`), '/get?clave={key}', lookup);
  });

  it('do not mistake an unrelated parameter for the key', () => {
    assert.equal(readRoute("@app.route('/leer/<clave>')\nn = request.args.get('limit')"), '/leer/{key}');
    assert.equal(readRoute("@app.route('/leer')\nn = request.args.get('limit')"), '/leer/{key}');
  });
});
