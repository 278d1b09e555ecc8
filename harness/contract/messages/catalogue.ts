/** Every message, by its code. */
import { autograderMessages } from './areas/autograder.ts';
import { anomalyMessages } from './areas/anomaly.ts';
import { benchAssessmentMessages } from './areas/benchAssessment.ts';
import { benchRunMessages } from './areas/benchRun.ts';
import { benchUsageMessages } from './areas/benchUsage.ts';
import { calibrationMessages } from './areas/calibration.ts';
import { callMessages } from './areas/call.ts';
import { checkMessages } from './areas/check.ts';
import { circumstanceMessages } from './areas/circumstance.ts';
import { commandLineMessages } from './areas/commandLine.ts';
import { debuggerMessages } from './areas/debugger.ts';
import { decisionMessages } from './areas/decisions.ts';
import { gradeFolderMessages } from './areas/gradeFolder.ts';
import { decidingFactMessages } from './areas/decidingFact.ts';
import { disturbanceMessages } from './areas/disturbance.ts';
import { doctorMessages } from './areas/doctor.ts';
import { edgeCaseMessages } from './areas/edgeCase.ts';
import { gapMessages } from './areas/gap.ts';
import { generalMessages } from './areas/general.ts';
import { gradingMessages } from './areas/grading.ts';
import { guestMessages } from './areas/guest.ts';
import { historyMessages } from './areas/history.ts';
import { hostMessages } from './areas/hosts.ts';
import { promiseMessages } from './areas/promise.ts';
import { selfCheckMessages } from './areas/selfCheck.ts';
import { initLayoutMessages } from './areas/initLayout.ts';
import { initMessages } from './areas/init.ts';
import { invariantMessages } from './areas/invariant.ts';
import { jsonMessages } from './areas/json.ts';
import { lockStateMessages } from './areas/lockState.ts';
import { memberMessages } from './areas/members.ts';
import { machineMessages } from './areas/machine.ts';
import { maelstromMessages } from './areas/maelstrom.ts';
import { manifestMessages } from './areas/manifest.ts';
import { measureMessages } from './areas/measure.ts';
import { mistakeMessages } from './areas/mistake.ts';
import { ownTestMessages } from './areas/ownTest.ts';
import { planMessages } from './areas/plan.ts';
import { playgroundMessages } from './areas/playground.ts';
import { preflightMessages } from './areas/preflight.ts';
import { diskMessages } from './areas/disk.ts';
import { progressMessages } from './areas/progress.ts';
import { refusalMessages } from './areas/refusal.ts';
import { descriptionMessages } from './areas/description.ts';
import { retiredMessages } from './areas/retired.ts';
import { rubricMessages } from './areas/rubric.ts';
import { scheduleMessages } from './areas/schedule.ts';
import { simulatorMessages } from './areas/simulator.ts';
import { startupMessages } from './areas/startup.ts';
import { stateMessages } from './areas/state.ts';
import { systemMessages } from './areas/system.ts';
import { testFunctionMessages } from './areas/testFunction.ts';
import { unitMistakeMessages } from './areas/unitMistake.ts';
import { untestedMessages } from './areas/untested.ts';
import { verdictMessages } from './areas/verdict.ts';
import { warningMessages } from './areas/warning.ts';
import { wrongRefusalMessages } from './areas/wrongRefusal.ts';

const entries = {
  // This makes it a hash table from the start. V8 would otherwise derive a hidden class for each of the first thousand codes.
  __proto__: null,
  ...anomalyMessages,
  ...benchAssessmentMessages,
  ...benchRunMessages,
  ...benchUsageMessages,
  ...calibrationMessages,
  ...callMessages,
  ...checkMessages,
  ...circumstanceMessages,
  ...commandLineMessages,
  ...decidingFactMessages,
  ...disturbanceMessages,
  ...doctorMessages,
  ...edgeCaseMessages,
  ...gapMessages,
  ...generalMessages,
  ...gradingMessages,
  ...autograderMessages,
  ...decisionMessages,
  ...gradeFolderMessages,
  ...guestMessages,
  ...historyMessages,
  ...hostMessages,
  ...debuggerMessages,
  ...selfCheckMessages,
  ...memberMessages,
  ...ownTestMessages,
  ...initLayoutMessages,
  ...initMessages,
  ...invariantMessages,
  ...jsonMessages,
  ...lockStateMessages,
  ...machineMessages,
  ...maelstromMessages,
  ...manifestMessages,
  ...measureMessages,
  ...mistakeMessages,
  ...unitMistakeMessages,
  ...promiseMessages,
  ...planMessages,
  ...playgroundMessages,
  ...preflightMessages,
  ...progressMessages,
  ...diskMessages,
  ...refusalMessages,
  ...retiredMessages,
  ...rubricMessages,
  ...descriptionMessages,
  ...scheduleMessages,
  ...simulatorMessages,
  ...startupMessages,
  ...stateMessages,
  ...systemMessages,
  ...testFunctionMessages,
  ...untestedMessages,
  ...verdictMessages,
  ...warningMessages,
  ...wrongRefusalMessages,
};

export const catalogue: Omit<typeof entries, '__proto__'> = entries;
