import assert from 'node:assert/strict';
import { UsageError } from '../../../harness/contract/exit.ts';
import {
  codedOf,
  errorIn,
  joined,
  localized,
  message,
  phraseIn,
} from '../../../harness/contract/messages/index.ts';

describe('a message', () => {
  const hint = message('did-you-mean', { name: 'raft' });

  it('is translated after a trip through JSON, with the messages inside it', () => {
    const stored = JSON.parse(JSON.stringify(joined(['rfat', hint], ': ')));
    assert.equal(phraseIn(stored, 'en'), 'rfat: did you mean raft?');
    assert.equal(phraseIn(stored, 'es'), 'rfat: ¿querías decir raft?');
  });

  it('stays English if its code or arguments are unknown', () => {
    for (const code of ['from-the-future', 'constructor', 'joined'])
      assert.equal(phraseIn({ code, args: {}, text: 'as stored' }, 'es'), 'as stored');
  });

  it('translates only the texts of the object that lists it', () => {
    const data = { own: { reasons: [hint.text, 'other'], ...codedOf(hint) }, printed: hint.text };
    const { own, printed } = localized(data, 'es');
    assert.deepEqual(own.reasons, ['¿querías decir raft?', 'other']);
    assert.equal(printed, 'did you mean raft?');
  });

  it('leaves an error its English text', () => {
    const error = new UsageError(hint);
    assert.equal(error.message, 'did you mean raft?');
    assert.equal(errorIn(error, 'es'), '¿querías decir raft?');
  });
});
