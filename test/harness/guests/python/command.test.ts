import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseCommand } from '../../../../harness/guests/python/command.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, simulated, withFiles } from './running.ts';

describe('the command of a Python program', function () {
  this.timeout(120_000);
  const files = {
    'node.py': '',
    server: '#!/usr/bin/env -S python3.12 -O\n',
    'venv/bin/flask': '#!/opt/venv/bin/python\n',
    'shims/uvicorn': '#!/bin/sh\n',
    'start.sh': '#!/bin/sh\n',
  };

  for (const [command, expected] of [
    ['python3 -u node.py', 'python3 -u node.py'],
    ['venv/bin/python -W ignore -Xdev node.py', 'venv/bin/python -W ignore -X dev node.py'],
    ['python -um store.node', 'python -u -m store.node'],
    ['./server', 'python3.12 -O server'],
    ['./node.py', 'python3 node.py'],
    ['venv/bin/flask', '/opt/venv/bin/python -m flask'],
    ['shims/uvicorn', 'shims/python3 -m uvicorn'],
  ] as const)
    it(`finds the interpreter and the script in ${command}`, () =>
      withFiles(files, (folder) => {
        const launch = parseCommand([...command.split(' '), '-m', '1'], folder);
        const words = [launch?.interpreter, ...(launch?.flags ?? []), launch?.script];
        assert.equal(words.join(' ').replaceAll(`${folder}/`, ''), expected);
        assert.deepEqual(launch?.args, ['-m', '1']);
      }));

  it('leaves other programs alone, and names an option that is not simulated', () =>
    withFiles(files, (folder) => {
      assert.equal(parseCommand(['./start.sh'], folder), null);
      assert.throws(() => parseCommand(['python3', '-c', 'pass'], folder), /Unsupported: python3 -c/);
    }));

  it('does not copy a folder that the program merely lies in', async () => {
    const program = { folder: tmpdir(), command: ['python3', 'node.py'] };
    await assert.rejects(simulated(program), /Unsupported: .*move it to a folder of its own/);
  });

  it('runs a package with its own modules, and leaves no file in its folder', async function () {
    needs(this, missingPython());
    const program = {
      'store/__init__.py': '',
      'store/__main__.py': 'import sys, token\nfrom . import part\nprint(part.name, token.own, sys.argv[1:])',
      'store/part.py': 'name = __name__\nopen("written", "w").close()',
      'token.py': 'own = True',
    };
    await withFiles(program, async (folder) => {
      const before = readdirSync(folder, { recursive: true });
      const [outcome] = await simulated({ folder, command: [pythonWith() ?? '', '-m', 'store', 'x'] });
      assert.equal(outcome?.stdout, "store.part True ['x']\n", outcome?.stderr);
      assert.deepEqual(readdirSync(folder, { recursive: true }), before);
    });
  });

  it("uses the packages of a virtual environment in the program's folder", async function () {
    needs(this, missingPython());
    await withFiles({ 'node.py': 'import installed\nprint(installed.answer)' }, async (folder) => {
      spawnSync(pythonWith() ?? '', ['-m', 'venv', '--without-pip', 'venv'], { cwd: folder });
      const install = `import site; open(site.getsitepackages()[0] + "/installed.py", "w").write("answer = 42")`;
      spawnSync(join(folder, 'venv/bin/python'), ['-c', install]);
      const [outcome] = await simulated({ folder, command: ['venv/bin/python', 'node.py'] });
      assert.equal(outcome?.stdout, '42\n', outcome?.stderr);
      assert(!existsSync(join(folder, '__pycache__')));
    });
  });

  it('starts in the folder that env -C names', async function () {
    needs(this, missingPython());
    const program = {
      'src/node.py': 'import part\nprint(open("../name").read())',
      'lib/part.py': '',
      name: 'top',
    };
    const command = ['env', '-C', 'src', 'PYTHONPATH=../lib', pythonWith() ?? '', '-m', 'node'];
    const [outcome] = await withFiles(program, (folder) => simulated({ folder, command }));
    assert.equal(outcome?.stdout, 'top\n', outcome?.stderr);
  });

  const fetching = `
import os, threading, urllib.request
def fetch():
    print(urllib.request.urlopen("http://127.0.0.1:9000/").read(), flush=True)
    os._exit(0)
threading.Timer(1, fetch).start()`;
  const flask = `import flask\napp = flask.Flask(__name__)\napp.add_url_rule("/", "root", lambda: '"up"')${fetching}`;
  const fastapi = `import fastapi\napp = fastapi.FastAPI()\napp.get("/")(lambda: "up")${fetching}`;
  for (const [words, source, packages] of [
    ['node.py', `${flask}\napp.run(port=9000, debug=True)`, ['flask']],
    ['-m flask --app node run --port 9000', flask, ['flask']],
    ['-m uvicorn node:app --port 9000 --reload', fastapi, ['fastapi', 'uvicorn']],
    ['-m uvicorn node:app --port 9000', fastapi, ['fastapi', 'uvicorn']],
  ] as const)
    it(`serves with python3 ${words}`, async function () {
      needs(this, missingPython(...packages));
      const command = [pythonWith(...packages) ?? '', ...words.split(' ')];
      const [outcome] = await withFiles({ 'node.py': source }, (folder) => simulated({ folder, command }));
      assert.match(outcome?.stdout ?? '', /^b'"up"'$/m, outcome?.stderr);
    });
});
