/** How a proxy looks in the playground. All its traffic consists of client requests and their responses. */
import { fieldsOf } from '../../harness/base/json.ts';
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { valueText } from '../kernel/notation.ts';
import { keyValueRoutes } from '../machines/http.ts';
import type { MicroOperation } from '../machines/machine.ts';
import { operationText, transactionText } from '../machines/notation.ts';
import type { ProxyProtocol } from './messages.ts';

export const display: Display<ProxyProtocol> = {
  node: () => ({ look: ({ leader }) => ({ fields: { proxy: `→ ${leader ?? '?'}` } }) }),
  request({ method, path, body = null }, { language }) {
    const words = displayWords(language);
    if (path === '/leader') return call('control', words.ask(words.leader));
    if (method === 'GET') return call('data', path.replace('/get/', `${words.get} `));
    const route = keyValueRoutes.find((one) => one.path === path);
    const request = route?.toRequest({ params: {}, body, requestId: undefined });
    if (request?.type === 'operation') return call('data', operationText(request.operation));
    if (request?.type === 'query' && request.query.type === 'txn')
      return call('data', transactionText(request.query.txn));
    return undefined;
  },
  response({ status, body }, { language }) {
    const words = displayWords(language);
    const { leader, key, value, txn, error } = fieldsOf(body);
    if (leader !== undefined)
      return reply(
        'control',
        `${status === 200 ? words.leader : `${words.redirect} →`} ${valueText(leader ?? '?')}`,
      );
    if (txn !== undefined) return reply('data', `ok ${transactionText(txn as readonly MicroOperation[])}`);
    if (status === 200 || status === 404) return reply('data', `ok ${valueText(key)}=${valueText(value)}`);
    return typeof error === 'string' ? reply('control', `✗ ${status} ${error}`) : undefined;
  },
};
