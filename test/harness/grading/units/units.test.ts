/** CI grades a sample of the units' programs, and the long run all of them. */
import assert from 'node:assert/strict';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { textIn, type Rubric, type SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { compareLosses } from '../../../../harness/grading/calibration/misattributions.ts';
import { replace } from '../../../../harness/grading/catalogue/edits.ts';
import {
  unitPrograms,
  unitSources,
  type UnitProgram,
} from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { writeHandout } from '../../../../harness/grading/handout/writeHandout.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder, unitNames } from '../../../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { itLong } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith } from '../../guests/python/running.ts';
import { slowSolution } from './slowStyles.ts';

/** A mistake that loses one item also shows that the solution earns the others. */
const sample: readonly string[] = ['storage-node counts-itself'];

/** For each other unit, a mistake that CI grades on its own item only. */
const itemSample: Readonly<Record<string, string>> = {
  'g-counter': 'sends-once',
  'vector-clocks': 'scalar-clock',
  'read-write-quorums': 'needs-all',
  election: 'only-leader-reads',
};

/** All promises, after only the first item's test. The second run has sizes. */
function twoSearchRuns(rubric: Rubric): Rubric {
  const items = rubric.items.map((item) => ({ ...item, tests: rubric.items[0]!.tests! }));
  return { ...rubric, runtime: 'sim', conditions: { ...rubric.conditions, runs: 2 }, items };
}

/** A whole search with other seeds, under random conditions that are within the unit's. */
function randomSearch(rubric: Rubric, prng: Prng): Rubric {
  const { faults = [], overlap = 1, delayMaxMs = 300, sizes } = rubric.conditions!;
  const conditions = {
    ...rubric.conditions,
    // Some promises need these two.
    faults: faults.filter((name) => ['partition', 'kill'].includes(name) || prng.chance(0.7)),
    overlap: prng.int(1, overlap + 1),
    delayMaxMs: prng.int(50, delayMaxMs + 1),
    sizes: { ...sizes!, backlog: prng.int(20, sizes!.backlog + 1) },
  };
  return { ...twoSearchRuns(rubric), conditions, seeds: { public: [prng.int(1, 1000)] } };
}

function onlyItem(rubric: Rubric, id: string): Rubric {
  const { requires: _, promises: __, ...item } = rubric.items.find((each) => each.id === id)!;
  return { ...rubric, runtime: 'sim', items: [item] };
}

/** Grades the program as a student hands it in: in the hand-out's folder, under its manifest and its rubric. */
function gradeInHandout(
  unit: string,
  { sources }: UnitProgram,
  edit = (rubric: Rubric) => rubric,
): Promise<SubmissionGrade> {
  return withTemporaryFolder('ordeal-unit-', async (out) => {
    const folder = writeHandout({ rubric: unit, template: 'python', language: 'es', out: join(out, 'ana') });
    const rubric = edit(loadRubric(folder));
    writeFiles(folder, sources);
    const [graded] = await gradeFolders([folder], rubric, out, { jobs: 1 });
    return graded ?? assert.fail(`${folder} was not graded`);
  });
}

/** The manifests run `python3`, and the first one on the PATH may lack gRPC. */
function usePythonFor(unit: string, context: Mocha.Context): void {
  const modules = unit === 'election' ? ['grpc', 'grpc_tools'] : [];
  needs(context, missingPython(...modules));
  const python = pythonWith(...modules)!;
  if (isAbsolute(python)) process.env['PATH'] = dirname(python) + delimiter + process.env['PATH'];
}

describe('a storage node whose followers show a write only after the next heartbeat', () => {
  itLong('keeps its full marks', async function () {
    needs(this, missingPython());
    this.timeout(600_000);
    const route = `shown = []


@web.route("GET", "/leer")
def leer(request):
    values = [entry[request.key] for entry in (log if ES_LIDER else shown) if request.key in entry]
    return (200, {"valor": values[-1]}) if values else (404, {})


@web.route("GET", "/heartbeat")
def heartbeat(request):
    shown[:] = log
`;
    const edit = replace('@web.route("GET", "/heartbeat")\ndef heartbeat(request):\n', route);
    const sources = edit(unitSources(builtInUnitFolder('storage-node'), 'solution'));
    const { score, items } = await gradeInHandout('storage-node', { name: 'shows-late', sources });
    assert.equal(score, 100, items.map(({ why = '' }) => textIn(why, 'en')).join('\n'));
  });
});

describe('a quorum store whose writes first ask R nodes for a timestamp', () => {
  const edit = replace(
    '    timestamp = [time.time_ns(), args.id]\n',
    `    key = request.body["key"]
    asked = 0 if request.body.get("level") == "ONE" else args.read_quorum - 1
    copies = dict(islice(ask_peers(lambda peer: copy_at(peer, key)), asked))
    if len(copies) < asked:
        return 503, {"error": "no quorum"}
    counts = [copy["timestamp"][0] for copy in [load(key), *copies.values()] if copy]
    timestamp = [max(counts, default=0) + 1, args.id, time.time_ns()]
`,
  );

  itLong('keeps its full marks', async function () {
    needs(this, missingPython());
    this.timeout(600_000);
    const sources = edit(unitSources(builtInUnitFolder('read-write-quorums'), 'solution'));
    const { score, items } = await gradeInHandout('read-write-quorums', { name: 'asks-first', sources });
    assert.equal(score, 100, items.map(({ why = '' }) => textIn(why, 'en')).join('\n'));
  });
});

for (const unit of unitNames)
  describe(`the unit ${unit}`, () => {
    const ids = loadRubric(unit).items.map(({ id }) => id);
    const programs = unitPrograms(builtInUnitFolder(unit), ids);

    const path = process.env['PATH'];
    afterEach(() => {
      process.env['PATH'] = path;
    });

    it('has a mistake for each item but the first', () => {
      const lost = programs.flatMap(({ losses }) => losses?.must ?? []);
      assert.deepEqual(new Set(lost), new Set(ids.slice(1)));
    });

    it('has a solution that keeps its promises in generated runs', async function () {
      usePythonFor(unit, this);
      const solution = programs.find(({ name }) => name === 'solution')!;
      const { score, items } = await gradeInHandout(unit, solution, twoSearchRuns);
      const search = items.flatMap(({ trials }) => trials).find(({ name }) => name === 'search');
      assert.deepEqual([score, search?.outcome], [100, 'held'], JSON.stringify(search));
    });

    for (const seed of [undefined, 1, 2, 3])
      itLong(
        `gives a slow solution full marks${seed ? `, under random conditions ${seed}` : ''}`,
        async function () {
          usePythonFor(unit, this);
          const { score, items } = await gradeInHandout(unit, slowSolution(unit), (rubric) =>
            seed === undefined ? rubric : randomSearch(rubric, createPrng(`${unit}/${seed}`)),
          );
          const search = items.flatMap(({ trials }) => trials).find(({ name }) => name === 'search');
          const reasons = items.map(({ why = '' }) => textIn(why, 'en')).join('\n');
          assert.deepEqual([score, search?.outcome], [100, 'held'], reasons);
        },
      );

    if (unit in itemSample)
      it(`${itemSample[unit]}: fails its own item`, async function () {
        usePythonFor(unit, this);
        const mistake = programs.find(({ name }) => name === itemSample[unit])!;
        const { items } = await gradeInHandout(unit, mistake, (rubric) =>
          onlyItem(rubric, mistake.losses!.must[0]!),
        );
        assert.equal(items[0]!.status, 'failed');
      });

    for (const program of programs) {
      const { name, losses } = program;
      const test = sample.includes(`${unit} ${name}`) ? it : itLong;
      const expected =
        losses === undefined
          ? 'runs, and gets less than half'
          : `loses ${losses.must.join(', ') || 'nothing'}`;
      test(`${name}: ${expected}`, async function () {
        usePythonFor(unit, this);
        this.timeout(600_000);
        const { items, score, max, needsPerson } = await gradeInHandout(unit, program);
        const reasons = items
          .map(({ id, status, why = '' }) => `${id} ${status} ${textIn(why, 'en')}`)
          .join('\n');
        assert.equal(needsPerson, false, reasons);
        if (losses === undefined) assert(score > 0 && score < max / 2, reasons);
        else assert.deepEqual(compareLosses(name, losses, items), [], reasons);
        // No test of this unit erases a disk.
        if (unit === 'election') assert.doesNotMatch(reasons, /erased/);
        if (name === 'solution')
          assert.deepEqual(
            items.flatMap(({ uncharged = [] }) => uncharged),
            [],
          );
      });
    }
  });
