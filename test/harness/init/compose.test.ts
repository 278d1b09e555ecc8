import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { interpolate, lookupIn, parseEnvFile, wordsOf } from '../../../harness/init/compose/variables.ts';
import { composeFileIn } from '../../../harness/init/compose/services.ts';
import { draftOf, type Draft } from '../../../harness/init/draft.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';

const python = 'FROM python:3.12\nWORKDIR /app\nCOPY . .\nEXPOSE 80\nCMD ["python", "node.py"]';
const two = 'services:\n  a: { build: . }\n  b: { build: . }\n';

describe('init reads a compose file', () => {
  const folder = temporaryFolder();

  function draft(files: Readonly<Record<string, string>>, client: readonly string[] = []): Draft {
    const root = mkdtempSync(join(folder(), 'project-'));
    for (const [name, text] of Object.entries({ Dockerfile: python, 'node.py': '', ...files })) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    return draftOf(root, { compose: composeFileIn(root) ?? 'none', client });
  }

  it('with anchors, both forms of environment, env files, defaults and an override file', () => {
    const { name: _name, ...manifest } = draft({
      '.env': 'QUORUM=2 # of three\n',
      'common.env': 'MODE="a b"\nROLE=none\n',
      'compose.override.yaml': 'services:\n  replica:\n    environment: [EXTRA=1]',
      'compose.yaml': `
x-node: &node
  build: { context: . }
  env_file: [common.env, { path: absent.env, required: false }]
services:
  replica:
    <<: *node
    container_name: kv-2
    environment: { ROLE: follower, W: '\${QUORUM}', UNSET_IN_SHELL: }
    depends_on: { main: { condition: service_started } }
    expose: [5000]
  main:
    <<: *node
    environment: [ROLE=leader, 'W=\${QUORUM:-1}', 'PEERS=\${NO_SUCH_NAME:-http://kv-2:5000}']
    ports: ['127.0.0.1:8001:5000/tcp']
  debug: { build: ., profiles: [tools] }`,
    }).manifest;
    assert.deepEqual(manifest, {
      ...{ model: 'leader-follower', nodes: 2, run: ['python3', 'node.py'], env: { MODE: 'a b', W: '2' } },
      processes: [
        { env: { ROLE: 'leader', PEERS: 'http://kv-2:5000' } },
        { env: { ROLE: 'follower', EXTRA: '1' } },
      ],
      ...{ hosts: ['main', 'kv-2'], ports: [5000, 5000], startOrder: ['leader', 'nodes'] },
    });
  });

  it('and takes the services that the client dials for nodes, whatever their names', () => {
    const services = [1, 2].map((at) => `  demo${at}: { build: ., ports: ["700${at}:7000"] }`);
    const files = { 'compose.yaml': `services:\n${services.join('\n')}`, Dockerfile: python, 'node.py': '' };
    assert.throws(() => draft(files), { name: 'UsageError' });
    assert.equal(draft(files, ['nc localhost 7001']).manifest.nodes, 2);
  });

  it('and takes a dashboard that the client dials for a proxy', () => {
    const files = { 'compose.yaml': `${two}  dashboard: { build: ., ports: ["8080:80"] }` };
    const { nodes, proxy } = draft(files, ['curl localhost:8080/kv/a']).manifest;
    assert.deepEqual([nodes, proxy?.count], [2, 1]);
  });

  it('and compiles a Go program that is named node', () => {
    const Dockerfile = 'FROM golang\nCOPY . .\nRUN go build -o /node ./cmd\nEXPOSE 80\nCMD ["/node"]';
    assert.deepEqual(draft({ 'compose.yaml': two, Dockerfile }).manifest.run, ['./.ordeal/cmd/node.bin']);
  });

  it('and runs an image that copies nothing in its build context', () => {
    const { run } = draft({
      'compose.yaml': 'services:\n  a: { build: ./app }',
      'app/Dockerfile': python.replace('COPY . .', 'RUN fetch-sources'),
      'app/node.py': '',
    }).manifest;
    assert.deepEqual(run, ['env', '-C', 'app', 'python3', 'node.py']);
  });

  it('and names each key, tag, variable and file that it does not follow', () => {
    const { notes } = draft({
      '.env': 'COMPOSE_FILE=other.yaml',
      'compose.yaml': `include: [more.yaml]\n${two}  c: { build: { context: ., ssh: [a] }, restart: always, x-mine: 1 }`,
      'compose.override.yaml': 'services:\n  a: { ports: !reset [], network_mode: none }',
      'compose.override.yml': '',
    });
    assert.deepEqual(english(notes).slice(1), [
      'compose.yaml: not followed: include (more.yaml), build.ssh, restart',
      'compose.override.yaml: not followed: network_mode, !reset',
      '.env: not followed: COMPOSE_FILE',
      'not read: compose.override.yml',
    ]);
    assert.throws(() => draft({ 'compose.yaml': 'include: [more.yaml]' }), /include \(more\.yaml\)/);
  });

  it('with the arguments of a parent stage', () => {
    const Dockerfile = `FROM python AS base\nARG W=2\n${python.replace('python:3.12', 'base')}\nENV QUORUM=$W`;
    assert.deepEqual(draft({ Dockerfile, 'compose.yaml': two }).manifest.env, { QUORUM: '2' });
  });

  it('with each form of CMD and ENTRYPOINT', () => {
    const runOf = (lines: string, service = ''): string =>
      draft({
        Dockerfile: `ARG PORT=7000\nFROM node\nARG PORT\nENV PORT $PORT\nWORKDIR /srv/kv\nCOPY . ./\n${lines}`,
        'compose.yaml': `services:\n  a:\n    build: .\n    ${service}`,
        'package.json': '{"scripts": {"start": "node main.js --quiet"}}',
        'start.sh': '#!/usr/bin/env bash\n',
      }).manifest.run.join('|');
    assert.equal(runOf('CMD exec node \\\n  # why\n  main.js --port ${PORT}'), 'node|main.js|--port|7000');
    assert.equal(runOf('ENTRYPOINT ["node", "/srv/kv/main.js"]\nCMD ["1"]'), 'node|main.js|1');
    assert.equal(runOf('ENTRYPOINT ["node"]\nCMD ["1"]', `command: b.js 'c d'`), 'node|b.js|c d');
    assert.equal(runOf('CMD ["1"]', 'entrypoint: [node, c.js]'), 'node|c.js');
    assert.equal(runOf('ENTRYPOINT node main.js\nCMD ["ignored"]'), 'node|main.js');
    assert.equal(runOf('CMD ["npm", "start"]'), 'node|main.js|--quiet');
    assert.equal(runOf('ENTRYPOINT ["./start.sh"]'), 'bash|./start.sh');
    assert.equal(runOf('CMD npm install && node main.js'), 'node|main.js');
    assert.equal(runOf('CMD sleep 1; node main.js ${PORT}'), 'sh|-c|sleep 1; node main.js ${PORT:-}');
  });

  it('runs in the folder that the image copies, or arranges the files as it does', () => {
    const files = { 'compose.yaml': two, 'src/node.py': '', 'lib/log.py': '' };
    const inPlace = draft({ ...files, Dockerfile: python.replace('COPY . .', 'COPY src/*.py ./') }).manifest;
    assert.deepEqual([inPlace.build, inPlace.run], [undefined, ['env', '-C', 'src', 'python3', 'node.py']]);
    const { build, run } = draft({
      ...files,
      Dockerfile: python.replace('COPY . .', 'COPY src .\nCOPY lib lib'),
    }).manifest;
    assert.match(build?.[2] ?? '', new RegExp(`cp -R ./src/. ${run[2]} && .* cp -R ./lib/. ${run[2]}/lib$`));
  });

  it('compiles the Go program of a multi-stage build, and takes nothing else from RUN', () => {
    const { manifest } = draft({
      'deploy/docker-compose.yml': `services:\n  a:\n    build: ../kv\n    command: -data=/state/a\n    volumes: ['a:/state']\n    ports: [{ target: 80 }]`,
      'kv/go.mod': '',
      'kv/cmd/kv/main.go': '',
      'kv/Dockerfile': `FROM golang AS build\nWORKDIR /src\nCOPY . .\nRUN touch /marker && go build -ldflags "-s -w" -toolexec=x -o /out/kv ./cmd/kv\nFROM scratch\nCOPY --from=build /out/kv /usr/bin/\nENTRYPOINT ["kv"]`,
    });
    assert.deepEqual(manifest.build, [
      'sh',
      '-c',
      '(cd ./kv && go build -o ../.ordeal/kv/cmd/kv/kv.bin ./cmd/kv)',
    ]);
    assert.deepEqual(manifest.run, ['./.ordeal/kv/cmd/kv/kv.bin', '-data={dataDir}/a']);
  });

  it("replaces the container's paths and Go program in an entrypoint script", () => {
    const manifestOf = (script: string): Draft['manifest'] =>
      draft({
        'compose.yaml': 'services:\n  a: { build: ., command: [-v] }',
        'go.mod': '',
        'entry.sh': `#!/bin/sh\n# Keeps its log in /data\n${script}\n`,
        Dockerfile: `FROM golang AS build\nWORKDIR /src\nCOPY . .\nRUN go build -o /out/kv .\nFROM alpine\nCOPY --from=build /out/kv /kv\nCOPY entry.sh /\nVOLUME /data\nEXPOSE 80\nENTRYPOINT ["/entry.sh"]`,
      }).manifest;
    const { build, run } = manifestOf('echo ${ID} >/data/id 2>/dev/null\nexec /kv -dir=/data "$@"');
    assert.deepEqual(build, ['go', 'build', '-o', '.ordeal/kv.bin', '.']);
    assert.deepEqual(run, [
      ...['sh', '-c'],
      'echo ${ID:-} > {dataDir}/id 2> /dev/null\nexec ./.ordeal/kv.bin -dir={dataDir} "$@"\n',
      ...['entry.sh', '-v'],
    ]);
    assert.deepEqual(manifestOf('exec cat "${DIR}"/data >/dev/null').run, ['sh', 'entry.sh', '-v']);
  });

  it('gives each node the address that the others use, and its port for clients', () => {
    const { hosts, ports, processes } = draft({
      'compose.yaml': `services:
  a:
    build: .
    environment: { RAFT_PORT: 9000, PEERS: 'beta:9000,http://b:81,beta:1' }
    ports: ['9000:9000', '8001:81']
    networks: { net: { ipv4_address: 172.20.0.2 } }
  b:
    build: .
    environment: { PEERS: '172.20.0.2:9000,host.docker.internal:8001' }
    networks: { net: { aliases: [beta] } }`,
    }).manifest;
    assert.deepEqual(
      [hosts, ports],
      [
        ['172.20.0.2', 'beta'],
        [81, 80],
      ],
    );
    const peers = processes?.map(({ env }) => env?.['PEERS']);
    assert.deepEqual(peers, ['beta:9000,http://beta:81,beta:1', '172.20.0.2:9000,172.20.0.2:81']);
  });

  it('names the services that are not nodes', () => {
    const others =
      '  gateway: { build: ., command: python gateway.py }\n  lb: { image: nginx }\n  client: { build: . }';
    const { manifest, notes } = draft({ 'compose.yaml': two + others });
    assert.deepEqual([manifest.nodes, manifest.proxy], [2, { count: 1, run: ['python3', 'gateway.py'] }]);
    assert.match(
      english(notes).join('\n'),
      /lb is only an image \(nginx\)\n.*client does not seem to be a node/,
    );
  });

  it('moves a path that a variable can set', () => {
    const source = "folder = os.getenv('DATA_DIR', '/data')\n@app.route('/data/<key>')";
    assert.deepEqual(draft({ 'compose.yaml': two, 'node.py': source }).manifest.env, {
      DATA_DIR: '{dataDir}',
    });
  });

  it('refuses what cannot run without Docker, and bad input', () => {
    const refuses = (compose: string, message: RegExp, more = {}): void =>
      assert.throws(() => draft({ 'compose.yaml': compose, ...more }), { name: 'UsageError', message });
    refuses(
      'services:\n  a: { build: ., environment: [URL=redis://db:6379] }\n  db: { image: redis }',
      /db is only an image \(redis\), and a needs it/,
    );
    refuses('services:\n  a: { image: etcd }', /no service is a node.*a is only an image/);
    refuses(two, /use the path \/data\/log/, { 'node.py': "open('/data/log')" });
    refuses(two, /use the path \/var\/kv/, { 'node.py': "load('kv.yaml')", 'kv.yaml': 'store: /var/kv' });
    refuses('services:\n  a: { build: ., deploy: { replicas: 3 } }', /replicas/);
    refuses('services:\n  a: { build: .. }', /is outside/);
    refuses('services:\n  a: { build: ., env_file: ../other.env }', /is outside/);
    refuses('services:\n  a: { build: ., command: "${NO_SUCH_NAME:?set it}" }', /must be set: set it/);
    refuses('services:\n  a: { extends: a }', /extends itself/);
    refuses('services: &all\n  a: *all', /contains itself/);
    refuses('services: [', /not valid YAML/);
    refuses('', /no service/);
    refuses(two, /longer than/, { Dockerfile: `FROM x\nENV A=a\n${'ENV A=$A$A\n'.repeat(40)}` });
  });

  it('expands variables and splits words as Compose does', () => {
    const lookup = lookupIn({ A: 'a', EMPTY: '' });
    const text = '$A ${EMPTY:-x} ${EMPTY-x}|${B:-${A}} ${A:+y}${B+y} $$A $1';
    assert.equal(interpolate(text, lookup), 'a x |a y $A $1');
    assert.deepEqual(wordsOf(`a "b \\"c" 'd e'f g\\ h`), ['a', 'b "c', 'd ef', 'g h']);
    const file = `# note\nB=$A#b\nexport C='$A' # c\nD="\${B}\\t"\nE=\n`;
    assert.deepEqual(parseEnvFile(file, lookup), { B: 'a#b', C: '$A', D: 'a#b\t', E: '' });
  });
});
