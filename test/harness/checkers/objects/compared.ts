/** Compares a checker with its reference implementation on random histories. */
import { unlimited } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { agreesOn } from '../fuzz.ts';
import { historyOf, menuOf, tapes, type Menu } from './randomObjects.ts';
import { recordsOf, type OpRecord } from './opRecords.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

/** Runs the checker on random histories with one or two keys, and passes each verdict to `compare`. */
export function agreesWithReference(
  title: string,
  menu: Menu,
  checker: Checker,
  compare: (verdict: Verdict, sample: Sample) => void,
  runs = 250,
): void {
  agreesOn(
    title,
    tapes,
    (tape) => {
      const ops = historyOf(menu, tape, 9, 1 + ((tape[0] ?? 0) % 2));
      const history = History.of(ops);
      compare(checker.check(history, unlimited), { ops, history, menu, ...recordsOf(ops) });
    },
    runs,
  );
}

export interface Sample {
  readonly ops: readonly Op[];
  readonly history: History;
  readonly menu: Menu;
  readonly records: readonly OpRecord[];
  readonly failed: readonly OpRecord[];
}

export const onKey = (records: readonly OpRecord[], key: string): OpRecord[] =>
  records.filter((record) => record.key === key);
export const kindsIn = ({ anomalies }: Verdict): string[] =>
  [...new Set(anomalies.map(({ kind }) => kind))].sort();

export function amountsOf(records: readonly OpRecord[]): (readonly [OpRecord, number])[] {
  return records.filter(({ f }) => f === 'add').map((record) => [record, record.asked as number] as const);
}

/** Registers whose reads return siblings, most of which have a single writer. */
export const siblingsMenu: Menu = {
  spec: menuOf('register').spec,
  ask: (draw) => (draw(2) === 0 ? ['read', null] : ['write', draw(6)]),
  answer: (f, value, draw) => {
    if (f !== 'read') return value;
    const values = [0, 1, 2, 3, 4, 5].filter(() => draw(2) === 0);
    return values.length > 1 ? { values } : (values[0] ?? null);
  },
};

const logMenu = menuOf('log');

/** Logs with many commits, some of which are lost. */
export const commitsMenu: Menu = {
  ...logMenu,
  ask: (draw) => (draw(2) === 0 ? ['commit', draw(4)] : ['committed', null]),
  answer: (f, value, draw) => (f === 'committed' ? draw(4) : logMenu.answer(f, value, draw)),
};
