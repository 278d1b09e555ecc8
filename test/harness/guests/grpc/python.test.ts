/** The stand-in for grpcio must behave like grpcio, and name what it does not provide. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { runCommand } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import {
  missingPython,
  printedForReal,
  pythonWith,
  simulated,
  withFiles,
  type Outcome,
} from '../python/running.ts';

const programs = 'test/harness/guests/grpc/programs';
const packages = ['grpc', 'grpc_tools'];
const python = (): string => pythonWith(...packages) ?? '';

async function outcomeOf(source: string): Promise<Outcome | undefined> {
  const files = { 'node.py': `import grpc\n${source}\n` };
  return (await withFiles(files, (folder) => simulated({ folder, command: [python(), 'node.py'] })))[0];
}

describe('gRPC in a Python guest', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  beforeEach(function () {
    needs(
      this,
      missingPython(...packages).map(() => 'grpcio (apt-get install python3-grpcio python3-grpc-tools)'),
    );
  });

  function copyWithStubs(): string {
    cpSync(programs, folder(), { recursive: true });
    const flags = ['-I.', '--python_out=.', '--grpc_python_out=.'];
    execFileSync(python(), ['-m', 'grpc_tools.protoc', ...flags, 'store.proto'], {
      cwd: folder(),
      stdio: 'pipe',
    });
    return folder();
  }

  for (const script of ['grpc_calls.py', 'grpc_channels.py', 'grpc_asyncio.py', 'grpc_stubs.py'])
    it(`prints what grpcio prints: ${script}`, async () => {
      const program = {
        folder: script === 'grpc_stubs.py' ? copyWithStubs() : resolve(programs),
        command: [python(), script],
      };
      const expected = await printedForReal(program);
      assert.match(expected, /\ndone\n$/);
      for (const { stdout, stderr, failure } of await simulated(program, [1, 2, 3])) {
        assert.equal(failure?.explanation, 'n1 exited with code 0', `${failure?.explanation}\n${stderr}`);
        assert.equal(stdout, expected);
      }
    });

  it('has what current stubs use, and loads no C core', async () => {
    const outcome = await outcomeOf(`
import sys
from concurrent import futures
from grpc._utilities import first_version_is_lower
server = grpc.server(futures.ThreadPoolExecutor(1))
server.add_registered_method_handlers("T", {"Echo": grpc.unary_unary_rpc_method_handler(lambda request, _: request)})
channel = grpc.insecure_channel(f"localhost:{server.add_insecure_port('[::]:0')}")
server.start()
class Unused(grpc.ServerInterceptor): pass
print(first_version_is_lower(grpc.__version__, "1.99.0"), channel.unary_unary("/T/Echo", _registered_method=True)(b"hi"))
print([name for name in sys.modules if "cygrpc" in name])`);
    assert.equal(outcome?.stdout, "False b'hi'\n[]\n", outcome?.stderr);
  });

  it('runs the handler of a call whose future was dropped, if the channel was connected', async () => {
    const outcome = await outcomeOf(`
import time
from concurrent import futures
handler = grpc.unary_unary_rpc_method_handler(lambda request, _: print(request) or request)
server = grpc.server(futures.ThreadPoolExecutor(1), [grpc.method_handlers_generic_handler("T", {"Say": handler})])
say = grpc.insecure_channel(f"localhost:{server.add_insecure_port('[::]:0')}").unary_unary("/T/Say")
server.start()
for word in b"early", b"late":
    say.future(word)
    time.sleep(1)`);
    assert.equal(outcome?.stdout, "b'late'\n", outcome?.stderr);
  });

  it('gives up on a silent server if keepalive is set', async () => {
    const outcome = await outcomeOf(`
import socket, time
listener = socket.create_server(("127.0.0.1", 0))
options = [("grpc.keepalive_time_ms", 2000), ("grpc.keepalive_timeout_ms", 1000)]
call = grpc.insecure_channel("127.0.0.1:%d" % listener.getsockname()[1], options).unary_unary("/T/Get").future(b"")
connection, _ = listener.accept()
connection.sendall(bytes.fromhex("000000040000000000"))
start = time.monotonic()
print(call.code(), round(time.monotonic() - start))`);
    assert.equal(outcome?.stdout, 'StatusCode.UNAVAILABLE 3\n', outcome?.stderr);
  });

  const refusals: readonly [source: string, name: RegExp][] = [
    ['grpc.insecure_channel("localhost:1").unary_stream("/T/Watch")(b"")', /gRPC streams \(\/T\/Watch\)/],
    ['grpc.ssl_channel_credentials()', /grpc\.ssl_channel_credentials/],
    ['grpc.server(None, interceptors=[object()])', /gRPC interceptors/],
    ['grpc.insecure_channel("localhost:1", [("grpc.service_config", "{}")])', /grpc\.service_config/],
  ];
  for (const [source, name] of refusals)
    it(`rejects ${source}`, () => assert.rejects(outcomeOf(source), name));

  itLong('finds the bug of a submission with its own .proto file', async () => {
    const [submission, out] = [copyWithStubs(), join(folder(), 'runs')];
    const manifest = JSON.parse(readFileSync(join(submission, 'submission.json'), 'utf8')) as {
      run: string[];
    };
    manifest.run[0] = python();
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    const seeds = '--seeds 3 --seed 1 --time-limit 2 --rate 5 --profile partition --no-store'.split(' ');
    const { code, stdout, stderr } = await runCommand(
      ['sim', '--submission', submission, '--jobs', '1', '--out', out, ...seeds],
      120,
    );
    assert.equal(code, 1, stdout + stderr);
    assert.match(stdout, /convergence/);
  });
});
