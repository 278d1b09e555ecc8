// Words an outcome as an HTTP response. A body is JSON, text or absent.
import { has, peerUrls } from './settings.mjs';

/** Only after `unknown` may the request have taken effect. */
const errors = {
  unmet: { status: 409, text: 'condition not met', numbered: [409, 'E1001'] },
  aborted: { status: 409, text: 'conflict, try again', numbered: [409, 'E1002'] },
  notLeader: { status: 421, text: 'not the leader', numbered: [409, 'E2003'] },
  unavailable: { status: 503, text: 'too few nodes', numbered: [503, 'E2004'] },
  loading: { status: 503, text: 'loading the data', numbered: [503, 'E2005'] },
  busy: { status: 503, text: 'too many clients', numbered: [503, 'E2006'] },
  limited: { status: 429, text: 'too many requests', numbered: [429, 'E2007'] },
  unknown: { status: 504, text: 'timed out', numbered: [504, 'E3001'] },
};

function failure({ type, leader }, path) {
  if (has('redirects') && peerUrls.has(leader)) return { status: 307, location: peerUrls.get(leader) + path };
  const { status, text, numbered } = errors[type];
  if (has('vague-errors')) return { status: 200, body: { success: false } };
  if (has('numbered-errors')) return { status: numbered[0], body: { error: numbered[1] } };
  if (has('bare-errors')) return { status: type === 'unmet' ? 412 : 500 };
  if (has('envelope')) return { status: 200, body: { code: 'fail', payload: { message: text } } };
  return { status, body: { error: text } };
}

function success({ value }, kind) {
  if (kind === 'read' && value === null && has('not-found-text')) return { status: 404, body: 'no such key' };
  if (value === undefined && has('no-content')) return { status: 204 };
  const isText = kind === 'read' && has('text-values') && !Array.isArray(value);
  const fields = { value: isText ? String(value ?? '') : value };
  return { status: 200, body: has('envelope') ? { code: 'success', payload: fields } : fields };
}

export function responseTo({ kind, path, tookMs }, outcome) {
  const response = outcome.type === 'ok' ? success(outcome, kind) : failure(outcome, path);
  if (has('timings') && typeof response.body === 'object') response.body.time = tookMs / 1000;
  return response;
}
