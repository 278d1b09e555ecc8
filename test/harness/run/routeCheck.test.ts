import assert from 'node:assert/strict';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { unknownPath } from '../../../harness/run/preflight/unknownPath.ts';
import { outcomeOf } from '../../../harness/runtime/process/httpClient.ts';
import { ResponseParser } from '../../../harness/wire/responseParser.ts';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { register } from '../../../workloads/register.ts';
import { alteredRun, type Alter, type AlteredRun } from './alteredRun.ts';

/** What n3 responds. Without `read`, it has its data. */
interface Replica {
  readonly read?: WireOutcome;
  readonly unknown: WireOutcome;
  /** The paths for which OPTIONS lists GET. */
  readonly allows?: RegExp;
}

/** Goes through the real parser, which does not keep every header. */
function plain(text: string, status = 404, allow = ''): WireOutcome {
  const parser = new ResponseParser();
  const head = `HTTP/1.1 ${status} X\r\nAllow: ${allow}\r\nContent-Length: ${text.length}`;
  parser.push(Buffer.from(`${head}\r\n\r\n${text}`));
  return outcomeOf({ status, body: text }, parser.head);
}

const noKey = plain('key not found');
const noPage = plain('no such page');
const html = plain('<!doctype html><title>404 Not Found</title>');

function run(missingKey: WireOutcome, { read, unknown, allows }: Replica): AlteredRun {
  const alter: Alter = ({ node, request: { method, path }, outcome }) => {
    if (method === 'OPTIONS') return allows?.test(path) === true ? plain('', 200, 'HEAD, GET') : unknown;
    if (path === unknownPath.request.path) return unknown;
    if (!path.startsWith('/get/')) return undefined;
    if (node === 'n3' && read !== undefined) return read;
    return outcome.kind === 'answer' && outcome.status === 404 ? missingKey : undefined;
  };
  const model = modelNamed('leader-follower') as NodeModel;
  return alteredRun(model, register, { options: { reads: 'any' } }, alter);
}

function questionsIn({ commands }: AlteredRun): number {
  return commands.filter((one) => one.kind === 'send' && one.request.path === unknownPath.request.path)
    .length;
}

describe('a replica that returns only 404s without JSON', () => {
  const table: readonly (readonly [what: string, isEmpty: boolean, missingKey: WireOutcome, Replica])[] = [
    ['an unknown path gets another text', true, noKey, { read: noKey, unknown: noPage }],
    ['its framework lists the route', true, html, { read: html, unknown: html, allows: /^.get/ }],
    ['an unknown path gets the same text', false, noPage, { read: noPage, unknown: noPage }],
    ['its framework does not list the route', false, html, { read: html, unknown: html }],
    ['its framework lists any route', false, html, { read: html, unknown: html, allows: /./ }],
    ['missing keys get another text', false, noKey, { read: plain('no reads here'), unknown: noPage }],
    ['it is too busy for an unknown path', false, noPage, { read: noPage, unknown: plain('busy', 503) }],
    ['an unknown path gets no response', false, noPage, { read: noPage, unknown: { kind: 'timeout' } }],
  ];
  for (const [what, isEmpty, missingKey, replica] of table)
    it(`${isEmpty ? 'has diverged' : 'violates nothing'} if ${what}`, () => {
      assert.equal(run(missingKey, replica).results.valid === false, isEmpty);
    });

  it('is asked once, and one that has its data never', () => {
    assert.equal(questionsIn(run(noPage, { read: noPage, unknown: noPage })), 1);
    const full = run(noKey, { unknown: noPage });
    assert.deepEqual([full.results.valid, questionsIn(full)], [true, 0]);
  });
});
