/** The fast path for HTTP heads, against the parser that it stands in for. */
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { needs } from '../../../programs.ts';
import { missingPython, printedForReal, pythonWith } from './running.ts';

const comparison = String.raw`
import email.parser, http.client, random
from ordeal_guest import quick_heads

class Quick(email.parser.Parser): pass
quick_heads.install(Quick, http.client.HTTPMessage)

dice = random.Random(1)
names = ["Host", "Content-Type", "content-type", "Content-Transfer-Encoding", "From", "X-1", "-"]
words = ["", " ", "a", ":", "text/plain", "Multipart/mixed", "message/rfc822", "; boundary=b", "=?utf-8?q?a?="]
oddities = ["\r", "\n", "\r\n", "\r\n ", "\t", " ", ":", "\0", "\x0b", "\x1c", "\x85", "\xe9", "From "]

def head():
    lines = [dice.choice(names) + ":" + "".join(dice.choices(words, k=2)) for _ in range(dice.randrange(4))]
    text = "".join(line + "\r\n" for line in lines) + "\r\n"
    if dice.random() < 0.5:
        at = dice.randrange(len(text) + 1)
        text = text[:at] + dice.choice(oddities) + text[at + dice.randrange(2):]
    return text

def shown(value):
    if isinstance(value, list): return [shown(one) for one in value]
    if not isinstance(value, email.message.Message): return repr(value)
    return type(value), {name: shown(one) for name, one in vars(value).items()}

heads = [head() for _ in range(5000)]
for text in heads:
    headers_only = dice.random() < 0.2
    real, quick = (kind(http.client.HTTPMessage).parsestr(text, headers_only) for kind in (email.parser.Parser, Quick))
    assert shown(real) == shown(quick), repr(text)
print(sum(map(quick_heads.is_plain, heads)) / len(heads))`;

describe('the fast path for HTTP heads in Python', () => {
  it('gives the same message as the real parser, field by field', async function () {
    needs(this, missingPython());
    const folder = resolve('harness/guests/python');
    const plainShare = Number(await printedForReal({ folder, command: [pythonWith()!, '-c', comparison] }));
    assert(plainShare > 0.2 && plainShare < 0.8, `both paths are taken: ${plainShare}`);
  });
});
