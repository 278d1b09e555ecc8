/** What the rest of the source may use of `init`, which writes a manifest for a program. */
export { offeredModels, promiseOf } from './claims.ts';
export type { Conclusion } from './conclusion.ts';
export { composeFileIn } from './compose/services.ts';
export { demonstratedDraft } from './demonstration/demonstrate.ts';
export { watchClient, withPastedClient } from './demonstration/pastedClient.ts';
export { suggestionIn, type Suggestion } from './demonstration/readme.ts';
export { watch } from './demonstration/watch.ts';
export { draftOf, type Draft, type InitSettings } from './draft.ts';
export { isUneditedDraft, markedAsDraft, resumedDraft } from './earlierAttempt.ts';
export { manifestToCreate, tryAndWrite, writeManifest } from './init.ts';
export { Project } from './project.ts';
export { tryProgram } from './trial.ts';
