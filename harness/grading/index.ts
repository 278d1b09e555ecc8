/** What the rest of the source may use of grading. README.md follows a submission through this folder. */
export { calibrate, type CalibrateOptions, type Calibration } from './calibration/calibrate.ts';
export {
  gradeMutants,
  type MutantGrade,
  type MutantOptions,
  type MutantSample,
  type SampledMutant,
} from './calibration/gradeMutants.ts';
export { gradePairs, type PairGrade, type PairOptions, type PairSample } from './calibration/gradePairs.ts';
export type { StyleGrade, StyleResults } from './calibration/gradeStyles.ts';
export { failsCalibration, type UnitProgramGrade } from './calibration/gradeUnit.ts';
export type { ItemStats } from './calibration/itemStats.ts';
export { fieldsOf } from './calibration/measuredMark.ts';
export { proxyPercentMax } from './calibration/ranking.ts';
export { decideGrades } from './decisions/decide.ts';
export { dryRun, type DryRun, type SubmissionPreview } from './dryRun.ts';
export { containerSize } from './exports/autograder.ts';
export {
  exportAutograder,
  type AutograderOptions,
  type ExportedAutograder,
} from './exports/autograderZip.ts';
export { readGradebook, type RosterOptions } from './exports/gradeFolder.ts';
export { gradescopeResults } from './exports/gradescope.ts';
export { returnedPath } from './exports/returnedReports.ts';
export { requireStartingStarter } from './exports/starterCheck.ts';
export { exportStudentPackage } from './exports/studentPackage.ts';
export { suitesOf } from './exports/suites.ts';
export { grade, type GradeOptions } from './grade.ts';
export { checkHandedOut } from './handedOut.ts';
export { templateNames } from './handout/handout.ts';
export { handoutListing, writeHandout, type HandoutOptions } from './handout/writeHandout.ts';
export type { GradingProgress, JobOptions } from './jobs.ts';
export { mergeGrades } from './merge.ts';
export { loadRubric, rubricFolder, rubricNames } from './rubrics/select.ts';
export { planSelfCheck, rulesOfItem, type SelfCheck } from './selfCheck.ts';
export { draftName } from './submissions/description.ts';
export { reservedForRubric } from './rubrics/fieldOwners.ts';
export { whyNotWorking, withDrafting, type Drafting, type DraftingOptions } from './submissions/drafting.ts';
export { namesIn } from './submissions/folders.ts';
export { builtInUnitFolder, courseUnits, unitNames } from './units/index.ts';
