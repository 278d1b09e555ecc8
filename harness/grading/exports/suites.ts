/** Converts a gradebook for the CI reporters: one suite per submission, one case per item. */
import {
  decidingTrial,
  textIn,
  type ItemGrade,
  type ItemStatus,
  type SubmissionGrade,
} from '../../contract/grading.ts';
import type { Case, CaseOutcome, Suite } from '../../../reports/ci/cases.ts';
import { decisionText, totalDecisions } from '../../../reports/grade/decisions.ts';
import { decisionWords } from '../../../reports/grade/decisionWords.ts';
import { commandIn } from '../../text/commandIn.ts';
import { itemResult } from './feedback.ts';

const outcomes: Readonly<Record<ItemStatus, CaseOutcome>> = {
  passed: 'passed',
  failed: 'failed',
  vacuous: 'failed',
  broken: 'error',
  blocked: 'skipped',
  withheld: 'skipped',
};

export function suitesOf(submissions: readonly SubmissionGrade[], language: string): readonly Suite[] {
  return submissions.map((grade) => ({
    name: grade.name,
    cases: [...grade.items.map((item) => caseOf(item, grade, language)), ...decidedTotal(grade, language)],
  }));
}

/** The reporters have no scores, so a total that the teacher set or lowered is one more case. */
function decidedTotal(grade: SubmissionGrade, language: string): readonly Case[] {
  const texts = totalDecisions(grade, language).map((one) => decisionText(one, language));
  if (grade.isInDoubt)
    return [{ name: 'total', outcome: 'skipped', seconds: 0, message: decisionWords(language).provisional }];
  if (texts.length === 0) return [];
  const outcome = grade.score === grade.max ? 'passed' : 'failed';
  return [{ name: 'total', outcome, seconds: 0, message: texts.join('\n') }];
}

function caseOf(item: ItemGrade, grade: SubmissionGrade, language: string): Case {
  const repeat = decidingTrial(item.trials, item.status === 'withheld')?.repeat;
  return {
    name: `${item.id}: ${textIn(item.title, language)}`,
    outcome: outcomes[item.status],
    seconds: item.trials.reduce((sum, { seconds }) => sum + seconds, 0),
    ...(item.status !== 'passed' && { message: itemResult(item, grade, language) }),
    ...(repeat !== undefined && { detail: commandIn(repeat, language) }),
  };
}
