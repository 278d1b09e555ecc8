import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import type { Ending, ProcessFailure } from '../../../../harness/contract/processFailure.ts';
import {
  failingOnOwnFiles,
  isOwnExit,
  type TestedNode,
} from '../../../../harness/runtime/process/ownFiles.ts';
import { NotStarted } from '../../../../harness/runtime/process/readiness.ts';

type Files = 'own' | 'first';
/** What a start prints before it exits, or undefined if it succeeds. Starts are counted from 1. */
type Behaviour = (files: Files, start: number) => string | undefined;

const exit = (output: string, ending: Ending = { kind: 'exit', code: 1 }): ProcessFailure => ({
  ending,
  output,
});

class ScriptedNode implements TestedNode {
  readonly node: NodeId;
  failure: ProcessFailure | undefined = exit('');
  files: Files = 'own';
  private starts = 0;
  private readonly behaviour: Behaviour;

  constructor(number: number, behaviour: Behaviour) {
    this.node = nodeId(number);
    this.behaviour = behaviour;
  }

  start(): Promise<void> {
    const output = this.behaviour(this.files, ++this.starts);
    this.failure = output === undefined ? undefined : exit(output);
    return this.failure ? Promise.reject(new NotStarted('it exited', this.failure)) : Promise.resolve();
  }

  useFiles(files: Files): Promise<void> {
    this.files = files;
    this.failure = exit('', { kind: 'signal', signal: 'SIGKILL' });
    return Promise.resolve();
  }
}

describe('the experiment with the files of nodes that are down', function () {
  this.timeout(60_000);
  const corrupt: Behaviour = (files, start) => (files === 'own' ? `Error: bad record ${start}` : undefined);
  const cases: Readonly<Record<string, readonly [failing: readonly string[], ...Behaviour[]]>> = {
    'a corrupt file': [['n1'], corrupt],
    'two nodes with corrupt files': [['n1', 'n2'], corrupt, corrupt],
    'a cause that has passed': [[], () => undefined],
    'a cause that has passed, beside a corrupt file': [['n2'], () => undefined, corrupt],
    'a cause that stops every start': [[], () => 'Error: no licence'],
    'a peer that stays down': [[], corrupt, () => 'Error: no licence'],
    'a port that is free for one start': [[], (_, start) => (start === 2 ? undefined : 'bind failed')],
    'a start that fails twice by chance': [
      [],
      (files, start) => (start < 5 ? corrupt(files, start) : undefined),
    ],
    'a full disk': [[], (files) => (files === 'own' ? 'Error: ENOSPC' : undefined)],
    'a node that needs a peer, and then rejects one without data': [
      [],
      (files, start) => corrupt(files, start) && (start === 1 ? 'Error: no peer' : 'Error: another cluster'),
    ],
  };

  it('blames the files only if they alone decide, and gives them back', async () => {
    const outcomes = Object.entries(cases).map(async ([name, [failing, ...behaviours]]) => {
      const nodes = behaviours.map((behaviour, at) => new ScriptedNode(at + 1, behaviour));
      assert.deepEqual(await failingOnOwnFiles(nodes, new AbortController().signal), failing, name);
      for (const { files } of nodes) assert.equal(files, 'own', name);
    });
    await Promise.all(outcomes);
  });

  it('proves nothing if it is interrupted', async () => {
    assert.deepEqual(await failingOnOwnFiles([new ScriptedNode(1, corrupt)], AbortSignal.abort()), []);
  });

  it('counts only an exit that nothing outside explains', () => {
    const own = [exit('bad record'), exit('', { kind: 'signal', signal: 'SIGSEGV' })];
    const outside = [
      exit('', { kind: 'signal', signal: 'SIGKILL' }),
      exit('Killed', { kind: 'exit', code: 137 }),
      exit('', { kind: 'limit' }),
      exit('', { kind: 'overdue' }),
      exit('listen: Address already in use'),
      exit('write: No space left on device'),
      { ...exit(''), takenPort: 5001 },
    ];
    assert.deepEqual([...own, ...outside].filter(isOwnExit), own);
  });
});
