/** Which updates a history owes a read, for each kind of workload. updates.test.ts has the verdicts that follow. */
import type { Json } from '../../../../harness/base/json.ts';
import { message, type Phrase } from '../../../../harness/contract/messages/index.ts';
import type { RunFacts, Scene } from '../../../../harness/results/evidence/scene.ts';
import { showsUpdate, updateSightings } from '../../../../harness/results/evidence/updates.ts';
import { lock } from '../../../../harness/specs/lock.ts';
import { register } from '../../../../harness/specs/register.ts';
import { described } from '../../run/described.ts';
import { call, read, times, write, type Step } from './runs.ts';
import { assertSame, columns, config, failing, observing, plan, sceneOf, table } from './scenes.ts';

const sightings = (more: Partial<Scene>) => (steps: Step[]) =>
  updateSightings({ ...sceneOf(steps), ...more });
const seen = (subject: string) => ({ subject, seen: 1, due: 1 });
const unseen = (subject: string, text: Phrase, more = {}) => ({
  subject,
  seen: 0,
  due: 1,
  otherwise: { code: 'no-success', text, ...more },
});
const nothing = read(null);

describe('a first update', () => {
  const three = times(3, write(1));
  const missed = [unseen('first', message('no-update-read', { count: 3 }))];
  const overlapping = write(1).toSpliced(1, 0, ...nothing.map((op) => ({ ...op, process: 1 })));
  table(sightings({ run: undefined }), [
    ['is seen in any data', [seen('first')], read(1)],
    ['is missed once, however many reads follow', missed, three, nothing, nothing],
    ['is not due if it failed', [], times(3, write(1, failing)), nothing],
    ['is not due if it returned false', [], times(3, write(1, { result: false })), nothing],
    ['is not due in a failed read', [], three, read(null, failing)],
    ['is not due in a concurrent read', [], write(1), write(1), overlapping],
    ['is due in the read after that', missed, write(1), write(1), overlapping, nothing],
    ['is not seen in a 0 that was written elsewhere', missed, three, write(0, { key: 'y' }), read(0)],
    ['is not seen in a 0 that a read repeats', missed, three, call('read', 0)],
    ['of 0 is not seen in null', missed, times(3, write(0)), nothing],
  ]);

  it('is missed after a single write in a directed test, but only after three in a test function', () => {
    const directed = described({ config: { ...config, test: 'failover' }, workload: {} });
    const ofFunction = { ...directed, workload: { isTestFunction: true } } as const;
    const once = [write(1), nothing];
    assertSame(sightings({ run: directed })(once), [unseen('first', message('no-written-value'))]);
    assertSame(sightings({ run: ofFunction })(once), []);
    assertSame(sightings({ run: ofFunction })([three, nothing]), missed);
  });

  it('is seen in any read without a built-in spec', () => {
    for (const spec of [undefined, { ...register }])
      assertSame(sightings({ spec })([three, nothing]), [seen('first')]);
  });

  it('is never seen in an ignored read', () => {
    const history = columns([write(1), nothing]).readAs({ nilRead: 'unknown', failedCas: 'drop' });
    assertSame(sightings({ history, spec: undefined })([]), [unseen('first', message('only-nil-reads'))]);
  });
});

describe('a further update', () => {
  const many = times(20, write(2));
  const missed = [unseen('further', message('no-further-update-read', { count: 20, cause: '' }))];
  const stock = (region: string, left: number) => call('read', { region }, { result: { region, left } });
  table(
    (steps) => sightings({})(steps).slice(1),
    [
      ['is seen in a second value', [seen('further')], read(1), read(2)],
      ['is missed once, however many reads follow', missed, read(1), many, read(1), read(1)],
      ['is not seen in an empty result', missed, read(1), many, nothing],
      ['is not seen in another kind of read', missed, read(1), many, call('get', null, { result: 2 })],
      ['is not seen at another key', [], read(1), many, read(2, { key: 'y' })],
      ['is not due before a read has shown data', [], nothing, many, read(1)],
      ['is not due in a failed read', [], read(1), many, read(null, failing)],
      ['is not seen in a field that repeats the request', [], stock('a', 1), stock('b', 1)],
      ['is seen in any other field', [seen('further')], stock('a', 1), stock('a', 2)],
      [
        'is seen in a plain result',
        [seen('further')],
        ...[1, 2].map((result) => call('read', {}, { result })),
      ],
    ],
  );

  it('is not due in a directed test', () => {
    const run = described({ config: { ...config, test: 'failover' } });
    assertSame(sightings({ run })([read(1), many, read(1)]), [seen('first')]);
  });
});

describe('the release of a lock', () => {
  const [acquire, release] = [call('acquire', null), call('release', null)];
  const refused = (count: number, f = 'acquire') => times(count, call(f, null, failing));
  const text = message('never-reacquired', { count: 20, cause: '; error at n1: 500' });
  const missed = [unseen('further', text, { nodes: ['n1'], error: '500' })];
  table(sightings({ spec: lock }), [
    ['is seen in the next acquisition', [seen('further')], acquire, release, refused(20), acquire],
    ['is not seen at another key', [], acquire, release, call('acquire', null, { key: 'y' })],
    ['is missed after twenty refusals', missed, acquire, release, refused(20)],
    ['is not missed after fewer', [], acquire, release, refused(19), refused(1, 'release')],
    ['is not due while the lock is held', [], acquire, refused(20)],
  ]);
});

describe("a change in a user's views", () => {
  const converging = { ...plan, levels: ['convergence'], observers: ['read', 'list'] } as const;
  const views = (run: RunFacts) =>
    sightings({ plan: converging, run: { ...run, config: { ...config, workload: 'custom' } } });
  const changed = [{ seen: 1, due: 1 }];
  const unchanged = (value: string, operations = ['read']) => {
    const text = message('unchanged-views', { names: operations.join(' and '), value });
    return [{ seen: 0, due: 1, otherwise: { code: 'no-success', owner: 'setup', text, operations } }];
  };
  const list = (result: Json) => call('list', null, { result });
  const long = 'a'.repeat(98);
  table(views(observing({ viewChanged: false })), [
    ['is seen if two differ', changed, read(1), read(2)],
    ['is missed if all are alike', unchanged('1', ['read', 'list']), write(2), read(1), list(1), read(1)],
    ['is not due without a view', [], write(1), read(null, failing)],
    ['quotes a hundred characters', unchanged(`"${long}"`), read(long)],
    ['quotes no more', unchanged(`"${long}b…`), read(`${long}b`)],
  ]);
  table(views(observing({ viewChanged: true })), [['may be seen only by the probe', changed, nothing]]);
  table(views(described({ config })), [
    ["is assumed of an earlier release's view with data", changed, read(1)],
    ['is not assumed of its empty view', unchanged('null'), nothing],
  ]);
  table(sightings({ plan: converging }), [['is not due in a built-in workload', [], nothing]]);
});

describe('whether a history shows an update', () => {
  table(
    (steps) => showsUpdate(columns(steps)),
    [
      ['is open without reads', null, write(1)],
      ['is false if reads were empty', false, write(1), nothing],
      ['is false if reads failed', false, call('txn', [['r', 'x', 1]], failing)],
      ['is true after one read with data', true, nothing, read(1), nothing],
    ],
  );
});
