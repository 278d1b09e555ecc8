/** The files of a hand-out besides the starter node: submission.json, the public rubric and a README. */
import { stringify } from 'yaml';
import type { ProgramRules, Rubric, ToolVersion } from '../../contract/grading.ts';
import { directedTestNamed, faultsIn } from '../../directed/index.ts';
import { casRefusals } from '../rubrics/adapt.ts';
import { manifestFiles, type Files } from '../rubrics/teacherFiles.ts';
import { rulesFor } from '../trials/plan.ts';
import { isLeading, readme } from './readme.ts';
import { versionLine } from '../../targets/submission/versionLine.ts';

export interface HandoutSpec {
  readonly rubric: Rubric;
  /** Undefined for a rubric of functions that names none. */
  readonly model: string | undefined;
  readonly template: Template;
  readonly language: string;
  /** The versions that the rubric states, or else those of the teacher's machine. */
  readonly tools?: readonly ToolVersion[];
  /** What the adapter and the public functions import, as `name@version`. */
  readonly packages?: readonly string[];
  /** No rubric was named, as in the tutorial. The student's own runs then begin with the model's basic claim. */
  readonly isPlain?: boolean;
}

/** Where a hand-out keeps the overlay for `grade`. It is hidden, so that build tools do not find each file twice. */
export const overlayInHandout = '.overlay';

/** The interpreter and file extension of each starter node. */
const templates = {
  python: { program: 'python3', ending: 'py' },
  node: { program: 'node', ending: 'mjs' },
} as const;
export type Template = keyof typeof templates;
export const templateNames = Object.keys(templates) as readonly Template[];

export interface Starter {
  /** Name of the template file in this folder. */
  readonly source: string;
  /** File name in the hand-out. */
  readonly name: string;
  readonly program: string;
}

/** Returns undefined if the rubric has no model, has its own starter or protocol, or runs a different file. */
export function starterOf({ rubric, model, template }: HandoutSpec): Starter | undefined {
  const { program, ending } = templates[template];
  const name = `node.${ending}`;
  const { client, proto, run = [name] } = rubric;
  if (model === undefined || rubric.starter !== undefined) return undefined;
  if (client !== undefined || proto !== undefined || !run.includes(name)) return undefined;
  return { source: `${model === 'crdt' ? 'counter' : 'store'}.${ending}`, name, program };
}

/** Whether the README gives the routes of a store with a cas, and the rubric leaves them as they are. */
function statesRefusals(spec: HandoutSpec): boolean {
  return starterOf(spec) !== undefined && spec.rubric.api === undefined && isLeading(spec.model);
}

function skewsClocks({ items }: Rubric): boolean {
  const tests = items.flatMap((item) => item.tests ?? []).flatMap((name) => directedTestNamed(name) ?? []);
  return tests.some((test) => faultsIn(test).includes('clock'));
}

export function handoutFiles(spec: HandoutSpec): Files {
  const { rubric, model, template, language, tools = [], packages = [] } = spec;
  const { program, ending } = templates[template];
  const published = publicPart(rubric);
  const { options = {}, proxy, state, ...rules }: ProgramRules = rulesFor(rubric, {});
  const manifest = {
    name: 'my-node',
    model,
    ...(model === 'quorum' && { api: 'key-value' }),
    run: [program, `node.${ending}`, '--id', '{id}', '--port', '{port}', '--peers', '{peerPorts}'],
    ...(statesRefusals(spec) && { api: casRefusals }),
    ...(starterOf(spec) && { state: '/state' }),
    ...(skewsClocks(published) && { survivesClockSkew: true }),
    ...rules,
    ...(proxy && { proxy: { run: [program, `proxy.${ending}`, '{port}', '{peerPorts}'], ...proxy } }),
    ...(state && { state: typeof state === 'string' ? state : { path: '/state', ...state } }),
    ...(Object.keys(options).length > 0 && spec.isPlain !== true && { options }),
  };
  return {
    'submission.json': `${JSON.stringify(manifest, null, 2)}\n`,
    ...manifestFiles(rubric),
    'rubric.yaml': rubricYaml(published),
    'README.md': readme({ rubric: published, model, starter: starterOf(spec), language, tools, packages }),
  };
}

export function rubricYaml(rubric: Rubric): string {
  return versionLine() + stringify(rubric, { lineWidth: 120, aliasDuplicateObjects: false });
}

/** Drops hidden seeds and items, the solution, the descriptions, and the starter, whose files become the student's own. */
export function publicPart({
  seeds,
  items,
  solution: _,
  starter: __,
  descriptions: ___,
  ...rubric
}: Rubric): Rubric {
  const visible = items.filter(({ visibility = 'visible' }) => visibility === 'visible');
  const isVisible = (id: string): boolean => visible.some((item) => item.id === id);
  return {
    ...rubric,
    ...(rubric.overlay !== undefined && { overlay: overlayInHandout }),
    ...(seeds?.public && { seeds: { public: seeds.public } }),
    items: visible.map((item) => ({
      ...item,
      ...(item.requires && { requires: item.requires.filter(isVisible) }),
      ...(item.random?.crashesRequire && {
        random: { ...item.random, crashesRequire: item.random.crashesRequire.filter(isVisible) },
      }),
    })),
  };
}
