import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { interview } from '../../../harness/cli/initQuestions.ts';
import type { Conversation, Server } from '../../../harness/contract/demonstration.ts';
import { layoutOf, type Member } from '../../../harness/init/demonstration/cluster.ts';
import { fixedFilesOf, launchOf, type Stage } from '../../../harness/init/demonstration/launch.ts';
import { usageIn } from '../../../harness/init/demonstration/requests.ts';
import type { InitSettings } from '../../../harness/init/draft.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';

const host = '127.0.0.1';

describe("the templates of a client's requests", () => {
  /** One connection, with requests written as `METHOD PATH BODY`. Each gets the same response. */
  function take(lines: readonly string[], response: string): readonly Conversation[] {
    const requests = lines.map((line) => {
      const [method, path, ...words] = line.split(' ');
      const body = words.join(' ');
      return `${method} ${path} HTTP/1.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
    });
    return [
      {
        host,
        port: 1,
        sent: requests.join(''),
        received: `HTTP/1.1 200 OK\r\n\r\n${response}`.repeat(lines.length),
      },
    ];
  }

  function writesOf(...takes: readonly (readonly Conversation[])[]): readonly string[] {
    const writes = usageIn(takes)?.candidates.writes ?? [];
    return writes.map(({ method, path, body }) => `${method} ${path} ${JSON.stringify(body) ?? ''}`.trim());
  }

  for (const [write, read, response, expected] of [
    ['PUT /v1/a?w=all {"v":"x y"}', 'GET /v1/a', '"x y"', 'PUT /v1/{key}?w=all {"v":"{value}"}'],
    ['PUT /kv/a plain', 'GET /kv/a', 'plain', 'PUT /kv/{key} "{value}"'],
    ['POST /set {"u:1":7}', 'GET /get/u%3A1', '7', 'POST /set {"{key}":"{value}"}'],
    ['POST /set k=a&v=7', 'GET /get?k=a', '7', 'POST /set?k={key}&v={value}'],
    ['PUT /a {"v":{"age":3}}', 'GET /a', '{"age": 3}', 'PUT /{key} {"v":"{value}"}'],
    ['PUT /a {"value":"x"}', 'GET /a', '{"value":"x"}', 'PUT /{key} {"value":"{value}"}'],
  ] as const)
    it(`start with ${expected}`, () => {
      assert.equal(writesOf(take(['GET /health', write, read], response))[0], expected);
    });

  it('include the write that a follower refused', () => {
    const writes = writesOf(take(['POST /set {"k":"a","v":7}', 'GET /get/a'], 'not the leader'));
    assert(writes.includes('POST /set {"k":"{key}","v":"{value}"}'), writes.join('\n'));
  });

  it('lack the fields that the client generates', () => {
    const takes = [1, 2].map((id) => take([`PUT /a?id=${id} {"v":7,"at":1${id},"w":3}`, 'GET /a'], '7'));
    assert.equal(writesOf(...takes)[0], 'PUT /{key} {"v":"{value}","w":3}');
  });

  it('lack an expiry time and a request id, even if the client repeats them', () => {
    const typed = take(['PUT /a?ttl=60 {"v":7,"requestId":"r1","seq":1,"w":3}', 'GET /a'], '7');
    assert.equal(writesOf(typed, typed)[0], 'PUT /{key} {"v":"{value}","w":3}');
    assert.equal(writesOf(take(['PUT /a?ttl=-1 7', 'GET /a'], '7'))[0], 'PUT /{key}?ttl=-1 "{value}"');
  });

  it('are refused if a setting happens to equal the key or the value', () => {
    assert.throws(() => writesOf(take(['PUT /a {"v":2,"w":2}', 'GET /a'], '2')), /2 twice.*\{value\}/);
    assert.throws(() => writesOf(take(['PUT /1 {"v":7}', 'GET /1?r=1'], '7')), /1 twice.*\{key\}/);
    const [twice] = writesOf(take(['PUT /a {"k":"a","v":7}', 'GET /a'], '7'));
    assert.equal(twice, 'PUT /{key} {"k":"{key}","v":"{value}"}');
  });

  it('do not exist without a read', () => assert.deepEqual(writesOf(take(['PUT /a 7'], '7')), []));
});

describe('the roles of demonstrated servers', () => {
  /** They listen on ports from 1. */
  function membersOf(...commands: readonly string[]): Member[] {
    return commands.map((command, at) => ({
      run: command.split(' '),
      env: {},
      compile: [],
      arrange: [],
      childPorts: [],
      listeners: [{ host, port: at + 1 }],
      startedMs: 1000 * at,
      listenedMs: 1000 * at + 500,
    }));
  }

  it('make a relay a proxy, which clients use only if the demonstrated one did', () => {
    const members = membersOf(
      'python3 relay.py',
      'python3 node1.py',
      'python3 node2.py',
      'node dashboard.js',
    );
    const { nodes, ports, clients, startOrder } = layoutOf(members, { host, port: 2 }).fields;
    assert.deepEqual([nodes, ports, clients, startOrder?.[0]], [2, [2, 3, 1], 'nodes', 'proxy']);
    assert.equal(layoutOf(members, { host, port: 1 }).fields.clients, 'proxy');
  });

  it("make a node of any other program behind the client's server", () => {
    const members = membersOf('java Door', 'java Copy 2', 'java Copy 3', 'java Chief');
    const { nodes, ports, clients } = layoutOf(members, { host, port: 1 }).fields;
    assert.deepEqual([nodes, ports, clients], [3, [4, 2, 3, 1], 'proxy']);
  });

  it('put the leader first, and not a node that names it', () => {
    const { fields, hasLeader } = layoutOf(
      membersOf('./kv --leader localhost:2', './kv --role leader'),
      undefined,
    );
    assert.deepEqual([fields.ports, hasLeader, fields.startOrder], [[2, 1], true, ['nodes', 'leader']]);
  });

  it("know a leader's switch with one dash, and its negation", () => {
    const { fields, hasLeader } = layoutOf(membersOf('./kv --no-leader', './kv -leader -id 2'), undefined);
    assert.deepEqual([fields.ports, hasLeader], [[2, 1], true]);
  });

  it("have the port with the client's protocol, although the leader has one more", () => {
    const [leader, follower] = membersOf('./kv leader', './kv follower') as [Member, Member];
    const listenersAt = (port: number): Member['listeners'] => [
      { host, port },
      { host, port: port + 1, protocol: 'http' },
    ];
    const members = [
      { ...leader, listeners: [...listenersAt(10), { host, port: 12 }] },
      { ...follower, listeners: listenersAt(20) },
    ];
    assert.deepEqual(layoutOf(members, { host, port: 10 }).fields.ports, [10, 20]);
  });

  it('leave out a dashboard that starts the nodes', () => {
    const [dashboard, ...nodes] = membersOf('./dashboard', './kv 2', './kv 3');
    assert.deepEqual(
      layoutOf([{ ...dashboard!, childPorts: [2, 3] }, ...nodes], undefined).fields.ports,
      [2, 3],
    );
  });

  it('come with a warning if a peer never listened', () => {
    const { notes } = layoutOf(membersOf('./kv localhost:2,localhost:3', './kv localhost:1'), undefined);
    assert.deepEqual(english(notes).slice(2), [
      'the commands name port 3, where nothing listened. Is a node missing?',
    ]);
  });

  it('keep the commands that answer their questions', () => {
    const [leader, ...twins] = membersOf('./leader', './follower', './follower');
    const followers = twins.map((twin, at) => ({ ...twin, feeder: `echo ${at + 2} | ./follower` }));
    const { fields, hasLeader } = layoutOf([...followers, leader!], undefined);
    assert(hasLeader);
    assert.deepEqual(
      fields.processes?.map(({ run }) => run),
      [['./leader'], ['bash', '-c', 'echo 2 | ./follower'], ['bash', '-c', 'echo 3 | ./follower']],
    );
  });

  it('are refused if the nodes cannot be started one by one', () => {
    assert.throws(() => layoutOf(membersOf('./all', './all'), undefined), /several servers run as/);
    const listeners = [1, 2, 3].map((port) => ({ host, port }));
    assert.throws(
      () => layoutOf([{ ...membersOf('./all')[0]!, listeners }], undefined),
      /one process listens/,
    );
  });
});

describe('the command of a demonstrated server', () => {
  const folder = temporaryFolder();
  const stage = (): Stage => ({
    folder: folder(),
    copy: folder(),
    built: folder(),
    env: {},
    startedMs: Infinity,
  });
  const server = (command: string): Server => ({
    words: command.split(' '),
    env: {},
    directory: folder(),
    parent: undefined,
    childPorts: [],
    listeners: [],
    startedMs: 0,
    listenedMs: 0,
    files: [],
  });

  it("keeps data in the node's own folder, or names the file", () => {
    const seen = {
      ...server('./kv --wal=/tmp/ordeal-none/wal http://localhost/tmp/a'),
      files: ['/tmp/ordeal-none/wal', '/var/kv.db'],
    };
    assert.deepEqual(launchOf(seen, stage()).run, ['./kv', '--wal={dataDir}/wal', 'http://localhost/tmp/a']);
    assert.deepEqual(fixedFilesOf(seen, stage()), ['/var/kv.db']);
  });

  it('keeps an interpreter whose path only passes through the folder', () => {
    const interpreter = `${folder()}/../env/bin/python3`;
    assert.deepEqual(launchOf(server(`${interpreter} kv.py`), stage()).run, [interpreter, 'kv.py']);
  });

  it('makes a path relative that leads back to the folder', () => {
    assert.deepEqual(launchOf(server(`./kv --root ${folder()}/scripts/..`), stage()).run, [
      './kv',
      '--root',
      '.',
    ]);
  });

  it('leaves the folders in which a runtime looks for code where they are', () => {
    const env = { PYTHONPATH: `/tmp/ordeal-none/lib:${folder()}/src`, DB_PATH: '/tmp/ordeal-none/db' };
    const launch = launchOf({ ...server('./kv -cp /tmp/ordeal-none/classes'), env }, stage());
    assert.deepEqual(launch.env, { PYTHONPATH: '/tmp/ordeal-none/lib:src', DB_PATH: '{dataDir}/db' });
    assert.deepEqual(launch.run, ['./kv', '-cp', '/tmp/ordeal-none/classes']);
  });

  it('is refused if a title has overwritten it', () => {
    assert.throws(
      () => launchOf({ ...server(''), words: ['kv 7001', '', ''] }, stage()),
      /renamed itself.*--run/,
    );
  });

  it('is built once if go run started it', () => {
    const { run, compile } = launchOf(
      { ...server('/tmp/exe/kv -id 1'), parent: server('go run ./kv -id 1') },
      stage(),
    );
    assert.deepEqual(
      [run, compile],
      [['./.ordeal/kv.bin', '-id', '1'], ['go build -o ./.ordeal/kv.bin ./kv']],
    );
  });
});

describe('the questions of init', () => {
  const folder = temporaryFolder();
  const start = ['python3 kv.py 5001', 'python3 kv.py 5002'];
  const client = ['curl localhost:5001/a -d 7', 'curl localhost:5002/a'];

  async function answering(...answers: string[]): Promise<InitSettings> {
    const block = [
      'pip install flask',
      `$ ${start[0]} &`,
      `${start[1]}  # second`,
      'curl example.com/a -d 7',
      ...client,
    ];
    writeFileSync(join(folder(), 'README.md'), ['```sh', ...block, '```'].join('\n'));
    const settings = await interview(folder(), {}, 'en', (question) =>
      Promise.resolve(answers.shift() ?? assert.fail(english(question))),
    );
    assert.deepEqual(answers, []);
    return settings;
  }

  it("take the README's commands after a yes, and ask for the promise until it is one", async () => {
    assert.deepEqual(await answering('y', 'fast', '3'), { build: undefined, start, client, model: 'quorum' });
  });

  it("take none of the README's commands by default", async () => {
    assert.deepEqual(await answering('', './up', '', '', '', ''), {
      build: undefined,
      start: ['./up'],
      client: [],
    });
  });

  it('take a command with placeholders for every node', async () => {
    assert.deepEqual(await answering('n', './kv {port}', '', 'make', 'raft'), {
      build: 'make',
      run: './kv {port}',
      model: 'raft',
    });
  });
});
