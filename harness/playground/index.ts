/** What the rest of the source may use of the playground. The page itself starts at browser/playgroundMain.tsx. */
export { modelTexts } from './modelTexts.ts';
export { modelsEs } from './modelsEs.ts';
export { playgroundPage } from './page.ts';
