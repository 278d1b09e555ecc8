import assert from 'node:assert/strict';
import { textIn, type GradedTrial, type ItemGrade } from '../../../../harness/contract/grading.ts';
import type { Symptom } from '../../../../harness/contract/symptom.ts';
import { gradeOfItem } from '../../../../harness/grading/scoring/itemGrade.ts';
import {
  blockersIn,
  isPaidFor,
  obscuredItem,
  provesUnavailable,
} from '../../../../harness/grading/scoring/reporting.ts';
import { item } from '../items.ts';

const held = (name: string): GradedTrial => ({ name, outcome: 'held', repeat: '', seconds: 0 });
const violated = (name: string, ...symptoms: Symptom[]): GradedTrial => ({
  ...held(name),
  outcome: 'violated',
  symptoms,
});
const charged = (trial: GradedTrial): GradedTrial => ({ ...trial, isCharged: true });
const gradeOf = (...trials: GradedTrial[]): ItemGrade => gradeOfItem(item('a', {}), trials, trials.length);

/** Of a test that owns no symptom and kills no node. */
const plain = (...symptoms: Symptom[]): GradedTrial => violated('late-writer', ...symptoms);
const stale = violated('stale-read', 'stale-read');
const lost = violated('late-node-leads', 'lost-write');
const outage: GradedTrial = { ...violated('leader-away'), isUnavailable: true };
const vacuous: GradedTrial = { ...plain(), outcome: 'vacuous' };
const prevented: GradedTrial = { ...vacuous, isUnavailable: true };
const passed = held('write-and-read');

describe('a lost item', () => {
  const isBlocked = (grade: ItemGrade, by: ItemGrade): boolean => blockersIn([by, grade]).get(grade) === by;

  const symptoms: readonly Symptom[] = [
    'stale-read',
    'unstable-read',
    'aborted-read',
    'diverged',
    'lost-write',
    'wrong-result',
  ];
  for (const [proof, effects] of [
    [stale, 'stale-read,unstable-read,diverged'],
    [violated('read-goes-back', 'unstable-read'), 'unstable-read'],
    [violated('failed-but-stored', 'aborted-read'), 'aborted-read'],
    [violated('missed-twice', 'diverged'), 'diverged'],
    [lost, 'lost-write'],
  ] as const)
    it(`is blocked by a failure of ${proof.name} if it shows only ${effects}`, () => {
      const explained = symptoms.filter((symptom) =>
        isBlocked(gradeOf(passed, plain(symptom, 'incomplete')), gradeOf(passed, proof)),
      );
      assert.equal(explained.join(), effects);
    });

  const effect = plain('stale-read');
  const rows: readonly (readonly [string, ItemGrade, by: ItemGrade, boolean])[] = [
    ['it has a second symptom', gradeOf(plain('stale-read', 'not-refused')), gradeOf(stale), false],
    ['it has a second violation', gradeOf(effect, plain('not-refused')), gradeOf(stale), false],
    ['it has no symptom', gradeOf(plain()), gradeOf(stale), false],
    ['it has no violation', { ...gradeOf(passed), status: 'failed', points: 0 }, gradeOf(stale), false],
    ['it has some points', { ...gradeOf(effect), points: 0.5 }, gradeOf(stale), false],
    ['it is withheld', { ...gradeOf(effect), status: 'withheld' }, gradeOf(stale), false],
    ['the other is withheld', gradeOf(effect), { ...gradeOf(stale), status: 'withheld' }, false],
    ['it proves the mistake too', gradeOf(stale), gradeOf(stale), false],
    [
      'the proof has a wrong result',
      gradeOf(effect),
      gradeOf(violated('stale-read', 'stale-read', 'wrong-result')),
      false,
    ],
    ['it lost a write in a crash', gradeOf(violated('followers-forget', 'lost-write')), gradeOf(lost), false],
    [
      'it had a stale read in a crash',
      gradeOf(violated('followers-forget', 'stale-read')),
      gradeOf(stale),
      true,
    ],
    ['it owns the violation', gradeOf(charged(plain('diverged'))), gradeOf(stale), false],
    ['the other owns the violation', gradeOf(plain()), gradeOf(passed, charged(plain())), true],
    ['both own the violation', gradeOf(charged(plain())), gradeOf(charged(plain())), false],
    ['both failed the same test', gradeOf(plain()), gradeOf(plain()), false],
    [
      'the other owns a stale read',
      gradeOf(effect),
      gradeOf(charged(violated('conflict', 'stale-read'))),
      true,
    ],
    ['the other owns a lost write', gradeOf(plain('lost-write')), gradeOf(charged(lost)), false],
    ['both were not served', gradeOf(prevented), gradeOf(prevented), true],
    ['it is vacuous for another reason', gradeOf(vacuous), gradeOf(outage), false],
    ['both prove an outage', gradeOf(outage), gradeOf(outage), false],
  ];
  for (const [title, grade, by, expected] of rows)
    it(`is ${expected ? 'blocked' : 'not blocked'} if ${title}`, () =>
      assert.equal(isBlocked(grade, by), expected));

  it('says in both languages why it is blocked, and by which item', () => {
    const blocker = { ...gradeOf(stale), title: { es: 'Lecturas', en: 'Reads' } };
    for (const [trial, language, expected] of [
      [prevented, 'en', /stopped serving requests\. See “Reads”/],
      [prevented, 'es', /dejó de atender solicitudes\. Consulta «Lecturas»/],
      [effect, 'en', /hides the answer\. See “Reads”/],
      [effect, 'es', /oculta la respuesta\. Consulta «Lecturas»/],
    ] as const)
      assert.match(textIn(obscuredItem(item('b', {}), gradeOf(trial), blocker).why!, language), expected);
  });

  it('proves a program unavailable only by an outage that has cost points', () => {
    assert(provesUnavailable(gradeOf(passed, outage)));
    for (const grade of [gradeOf(stale), gradeOf(prevented), { ...gradeOf(outage), points: 1 }])
      assert(!provesUnavailable(grade));
  });
});

describe('a violation that is charged to no item', () => {
  const rubric = {
    title: 'Lab',
    items: [item('a', { tests: ['conflict'] }), item('b', { tests: ['older-wins'] })],
  };
  const breaking = (name: string, brokenInvariant: string): GradedTrial => ({
    ...violated(name),
    brokenInvariant,
  });
  const skipped = violated('conflict');
  const lostLog = breaking('late-writer', 'durable-log');
  const forgets = gradeOf(violated('forgets-after-kill'));
  const rows: readonly (readonly [string, GradedTrial, ItemGrade, boolean])[] = [
    ['a lost item has skipped its test', skipped, gradeOf(stale), true],
    ['that item has some points', skipped, { ...gradeOf(stale), points: 0.5 }, false],
    ['that item is vacuous', skipped, gradeOf(vacuous), false],
    ['an unrelated item is lost', violated('older-wins'), gradeOf(plain()), false],
    ['its test has failed elsewhere', plain(), gradeOf(stale, plain()), true],
    ['its test is charged elsewhere', plain(), gradeOf(charged(vacuous)), true],
    ['its test has held elsewhere', plain(), gradeOf(held('late-writer')), false],
    ['a test of the same mistake has failed', violated('old-leader-reads'), gradeOf(stale), true],
    ['a test of another mistake has failed', lost, gradeOf(stale), false],
    ['the same invariant broke', lostLog, gradeOf(breaking('conflict', 'durable-log')), true],
    ['another invariant broke', lostLog, gradeOf(breaking('conflict', 'log-matching')), false],
    ['it kills nodes that are known to forget', lost, forgets, true],
    ['it kills none of those', plain(), forgets, false],
    ['it repeats a proven outage', prevented, gradeOf(outage), true],
    ['it is the only outage', prevented, gradeOf(stale), false],
    ['it is no outage', plain(), gradeOf(outage), false],
  ];
  for (const [title, trial, grade, expected] of rows)
    it(`is ${expected ? 'paid for' : 'not paid for'} if ${title}`, () => {
      assert.equal(isPaidFor(trial, [grade, { ...gradeOf(passed), id: 'b' }], rubric), expected);
    });
});
