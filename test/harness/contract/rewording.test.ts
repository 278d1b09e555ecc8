/** No decision depends on Ordeal's own words. Each case is decided twice, the second time with every English template scrambled. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import type { TrialOutcome } from '../../../harness/contract/grading.ts';
import { circumstanceMessages } from '../../../harness/contract/messages/areas/circumstance.ts';
import { guestMessages } from '../../../harness/contract/messages/areas/guest.ts';
import { historyMessages } from '../../../harness/contract/messages/areas/history.ts';
import { storedHostMessages } from '../../../harness/contract/messages/areas/hosts.ts';
import { lockStateMessages } from '../../../harness/contract/messages/areas/lockState.ts';
import { refusalMessages } from '../../../harness/contract/messages/areas/refusal.ts';
import { startupMessages } from '../../../harness/contract/messages/areas/startup.ts';
import { catalogue } from '../../../harness/contract/messages/catalogue.ts';
import { message, phraseIn } from '../../../harness/contract/messages/index.ts';
import type { Entry } from '../../../harness/contract/messages/message.ts';
import { readerOf } from '../../../harness/contract/messages/stored.ts';
import sentences from '../../../harness/contract/messages/storedSentences.json' with { type: 'json' };
import type { Recorded } from '../../../harness/contract/recorded.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { FailedStarts } from '../../../harness/faults/failedStarts.ts';
import { complaintsIn } from '../../../harness/grading/blame/complaints.ts';
import { outcomeOf } from '../../../harness/grading/trials/outcome.ts';
import { loadFailure } from '../../../harness/guests/loadFailure.ts';
import { describeNeverReady, endingOf, NotStarted } from '../../../harness/runtime/process/readiness.ts';
import type { Exit } from '../../../harness/runtime/process/supervisor/control.ts';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { register } from '../../../workloads/register.ts';
import { durable, item } from '../grading/items.ts';
import { gradeWith, recorded as simulating, type Simulate } from '../grading/trials/givenResults.ts';
import { event, read } from '../results/evidence/runs.ts';
import { judged, partition, recorded, runs, working, type RunName } from '../results/recordedRuns.ts';
import { alteredRun, type Alter } from '../run/alteredRun.ts';

/** One scrambling leaves no word to find. The other adds the words that a search for blame would look for. */
const scramblings: readonly ((text: string) => string)[] = [
  (text) => text.replaceAll(/[a-z]/gi, (letter) => String.fromCharCode(0x400 + letter.charCodeAt(0))),
  (text) => `timeout: it did not start: it was killed by SIGKILL for ENOSPC. ${text}`,
];

async function whileScrambled<T>(scramble: (text: string) => string, decide: () => T): Promise<Awaited<T>> {
  const entries = (Object.values(catalogue) as Entry<unknown>[]).map((entry) => ({ entry, en: entry.en }));
  for (const { entry, en } of entries) Object.assign(entry, { en: (args: unknown) => scramble(en(args)) });
  try {
    assert.notEqual(message('nothing').text, 'nothing');
    return await decide();
  } finally {
    for (const { entry, en } of entries) Object.assign(entry, { en });
  }
}

/** Returns the decision, which must be the same in any words. */
async function inAnyWords<T>(decide: () => T): Promise<Awaited<T>> {
  const decision = await decide();
  for (const scramble of scramblings) assert.deepEqual(await whileScrambled(scramble, decide), decision);
  return decision;
}

function decisionsOf(results: Results) {
  const { valid, guarantee, gaps } = results;
  const observed = { sawWritten: true, isOverloaded: false, circumstances: { sharesPorts: true } };
  const { outcome, cause } = outcomeOf({ hasFaults: true, options: {} }, results, observed);
  return {
    valid,
    guarantee,
    gaps: gaps.map(({ code, owner, nodes }) => [code, owner, nodes]),
    outcome,
    cause,
  };
}

type Death = Partial<Exit> & { readonly takenPort?: number };

function notStarted({ takenPort, ...how }: Death): NotStarted {
  const node = nodeId(2);
  const exit = {
    node,
    processId: 1,
    code: 1,
    signal: null,
    broken: null,
    isUnexpected: true,
    stderrTail: '',
    ...how,
  };
  const description = describeNeverReady({
    place: { node, number: 2, host: '127.0.0.1', port: 5002, dataDirectory: '/', peers: [] },
    program: { command: ['node', 'node.mjs'] },
    readyMs: 1000,
    exit,
    printed: { text: exit.stderrTail, file: 'stderr.log' },
    portProblem: takenPort === undefined ? 'none' : 'taken',
    listensOn: [],
  });
  const failure = { ending: endingOf(exit), output: exit.stderrTail };
  return new NotStarted(description, takenPort === undefined ? failure : { ...failure, takenPort });
}

function atFirstStart(error: NotStarted): Recorded {
  return recorded([], { problem: error.asProgramError('start').problem });
}

function atRestart(error: NotStarted): Recorded {
  const starts = new FailedStarts();
  starts.add('n2', error.failure!);
  const value = { started: ['n2'], notStarted: ['n2'], problems: [`start: ${error.message}`] };
  const healing = starts.attachTo([{ f: 'heal', value }]).map((one) => event(one.f, one.value));
  return recorded([...working, partition, ...healing, event('no-answer', { nodes: ['n2'] }), read(1)]);
}

async function marksOf(simulate: Simulate): Promise<readonly string[]> {
  const items = [durable, item('faults', { random: { simulatedSeeds: 1, faults: ['partition'] } })];
  const grades = await gradeWith({ items, runtime: 'sim' }, simulate);
  return grades.map(({ status, points }) => `${status} ${points}`);
}

describe('rewording every message', () => {
  for (const name of Object.keys(runs) as RunName[])
    it(`keeps the verdict, gaps and marks of the run "${name}"`, async () => {
      await inAnyWords(() => decisionsOf(judged(runs[name])));
      await inAnyWords(() => marksOf(simulating(name)));
    });

  const deaths: readonly (readonly [what: string, isOwn: boolean, Death])[] = [
    ['is killed', false, { code: null, signal: 'SIGKILL' }],
    ['logs and is killed', false, { code: null, signal: 'SIGKILL', stderrTail: 'loading' }],
    ['runs out of files', false, { stderrTail: 'Error: ENFILE\nfatal: shutting down' }],
    ['finds its port taken', false, { takenPort: 5002 }],
    ['exceeds a limit', true, { code: null, signal: 'SIGKILL', broken: 'using too much memory' }],
    ['gives up', true, { stderrTail: 'store did not start: no journal' }],
    ['exits without a word', true, {}],
  ];
  for (const [what, isOwn, death] of deaths)
    it(`keeps the blame for a node that ${what}`, async () => {
      const outcomeAt = async (when: typeof atRestart): Promise<TrialOutcome> =>
        (await inAnyWords(() => decisionsOf(judged(when(notStarted(death)))))).outcome;
      assert.equal(await outcomeAt(atFirstStart), isOwn ? 'broken' : 'disturbed');
      assert.equal(await outcomeAt(atRestart), isOwn ? 'vacuous' : 'disturbed');
    });

  it('keeps the blame for a hook that failed, which only what it quotes decides', async () => {
    for (const [error, expected] of Object.entries({ EMFILE: 'disturbed', 'no table': 'broken' })) {
      const failed = (): Recorded => atFirstStart(new NotStarted(message('slow-hook', { error })));
      assert.equal((await inAnyWords(() => decisionsOf(judged(failed())))).outcome, expected);
    }
  });

  it('keeps the marks of a program that the simulator cannot load', async () => {
    const uncompiled: Simulate = () => {
      throw loadFailure('build', message('does-not-compile'), '');
    };
    const noInterpreter: Simulate = () => {
      throw loadFailure('start', message('interpreter-failed', { interpreter: 'python3', error: '' }), '');
    };
    assert.equal((await inAnyWords(() => marksOf(uncompiled)))[0], 'broken 0');
    assert.equal((await inAnyWords(() => marksOf(noInterpreter)))[0], 'withheld 0');
  });

  it('keeps the verdict of a simulated run in which a node drops every connection', async () => {
    const drops: Alter = ({ node }) => (node === 'n3' ? { kind: 'broken', why: 'ECONNRESET' } : undefined);
    const model = modelNamed('quorum') as NodeModel;
    const { gaps } = await inAnyWords(() => decisionsOf(alteredRun(model, register, {}, drops).results));
    assert.deepEqual(gaps[0], ['no-response', 'program', ['n3']]);
  });

  it('leaves the sentences of older folders readable', async () => {
    const translate = (): string => phraseIn(readerOf('history')('connection broken: n1 crashed'), 'es');
    assert.equal(await inAnyWords(translate), 'conexión interrumpida: n1 cayó');
  });
});

describe('the frozen table of stored sentences', () => {
  it("has a row for today's wording of each", () => {
    const areas = {
      history: {
        ...historyMessages,
        ...storedHostMessages,
        ...guestMessages,
        ...circumstanceMessages,
        ...startupMessages,
      },
      refusal: refusalMessages,
      lockState: lockStateMessages,
    };
    const marks = new Proxy({}, { get: (_, name) => `<<${String(name)}>>` });
    for (const group of ['history', 'refusal', 'lockState'] as const) {
      const wordings = (Object.values(areas[group]) as Entry<unknown>[]).map(({ en }) => en(marks));
      assert.deepEqual(
        wordings.filter((wording) => !(wording in sentences[group])),
        [],
      );
    }
  });

  // The error of an operation is one string, in which blame looks for the system's complaints.
  it('has no error that reads as a complaint about the machine', () => {
    const errors = Object.entries(sentences.history).filter(([, code]) => code in historyMessages);
    assert.deepEqual(
      errors.flatMap(([sentence]) => complaintsIn(sentence)),
      [],
    );
  });

  it('names only codes of the catalogue', () => {
    const codes = Object.values(sentences).flatMap((group) => Object.values(group));
    assert.deepEqual(
      codes.filter((code) => !(code in catalogue)),
      [],
    );
  });
});
