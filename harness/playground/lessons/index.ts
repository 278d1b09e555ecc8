/** The lessons, in teaching order. */
import { choose } from '../../text/choice.ts';
import { asyncFailover } from './asyncFailover.ts';
import { election } from './election.ts';
import { figure8 } from './figure8.ts';
import { gCounter } from './gCounter.ts';
import type { Lesson, RecordedLesson } from './lesson.ts';
import { readRepair } from './readRepair.ts';
import { smallQuorums } from './smallQuorums.ts';
import { Stage, type ScriptedLesson } from './stage.ts';
import { staleRead } from './staleRead.ts';
import { vectorClocks } from './vectorClocks.ts';

const scripted: readonly ScriptedLesson[] = [
  election,
  staleRead,
  figure8,
  smallQuorums,
  readRepair,
  vectorClocks,
  gCounter,
  asyncFailover,
];

export const lessons: readonly Lesson[] = scripted;

/** Throws if the cluster does not do what the lesson says. */
export function recordLesson({ name, setup, fix }: Lesson, isFixed: boolean): RecordedLesson {
  const lesson = choose('lesson', scripted, name);
  const stage = new Stage(isFixed ? fix.apply(setup) : setup);
  lesson.script(stage, isFixed);
  return { ...stage.recording, conclusion: lesson.conclusions[isFixed ? 'fixed' : 'broken'] };
}
