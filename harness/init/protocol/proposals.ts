/**
 * Proposes what the replies mean. A pattern has the lines that set one kind of reply apart from the others, word for word, since any
 * word may be a status. A proposal is sure only if its own words say what it means, or if all those replies had one form. Pure.
 */
import type { Sample, Samples } from '../../contract/demonstration.ts';
import { replyFacts, type Protocol, type ReplyFacts } from '../../contract/protocol.ts';
import { matches, valuesIn } from '../../targets/submission/protocol/patterns.ts';

export interface Fact {
  readonly name: keyof ReplyFacts;
  readonly pattern: string;
  /** The lines of one such reply. */
  readonly reply: string;
  readonly isSure: boolean;
}

export interface Proposal {
  /** It has no `written` or `value` that is unsure. */
  readonly protocol: Protocol;
  readonly facts: readonly Fact[];
  readonly hasSiblings: boolean;
}

const affirms =
  /(?<![a-z])(ok|true|succe|suces|[eé]xit[oa]|stored|saved|written|done|committed|created|updated|guardad|salv[ao]|ack\b)[a-z]*(?![a-z]|"\s*:|=)/i;
const saysMissing =
  /not.?(found|exist)|no.?(such|key|exist|encontr)|found\W+false|missing|\b(nil|null|none|404)\b|\$-1/i;
/** A word of failure, unless it names a field that is empty. */
const saysFailed =
  /(err(or)?|fail(ed|ure)?|timed?.?out|unavailable|no.?quorum|not?.?leader)(?![a-z])(?!\w*"?\s*[:=]\s*("(ok)?"|\[\]|0\b|null|none|false|<nil>))(?!\w*=\s*$)|(ok|success|committed)\W+false|^[45]\d\d /i;
/** What follows such a name changes with the leader or with time, though perhaps in no sample. */
const changingField =
  /(term|index|idx|version|rev\w*|epoch|view|ballot|slot|time|stamp|node|leader|server|port|\bby|\bid|_id|(node|leader)id|localhost|127\.0\.0\.1)["']?[ :=]+["']?$/i;
const capture = String.raw`([\w.:-]+)`;
const atEnd = String.raw`\s*$(?![^])`;
const formsMax = 3;

/** What the user has `stated` replaces a proposal. */
export function propose(samples: Samples, stated: ReplyFacts): Proposal {
  const { requests, found, refused, unserved } = samples;
  const own = ownLines(samples);
  const isClient = requests.addresses !== undefined;
  // A write may take effect although its reply says that it failed, as when a quorum responds too late.
  const acks = samples.written.filter((each) => !saysFailed.test(own(each)));
  const writtenWith = isClient ? [...new Set(acks.map(({ status }) => status!))] : undefined;
  const written = patternOf((acks.length > 0 ? acks : samples.written).map(own), affirms);
  const isTaken = (each: Sample): boolean =>
    matches(written.pattern, each.reply, each) && (writtenWith?.includes(each.status!) ?? false);
  // A client may print the same whatever the node says, unless it printed a refusal, or is silent after a success.
  const isDistinct = isClient ? !written.reply || refused.some(({ reply }) => reply) : written.reply !== '';
  const isSaid = isDistinct || affirms.test(written.pattern);
  const { hasSiblings, ...value } = valueOf(found, own);
  const absent = patternOf(samples.missing.map(own), new RegExp(`${saysMissing.source}|\\[\\]`, 'i'));
  const startsValue = found.some((each) => matches(absent.pattern, each.reply, each));
  const proposed = {
    written: { ...written, isSure: written.isSure && isSaid && acks.length > 0 && !refused.some(isTaken) },
    value: {
      ...value,
      isSure: value.isSure && unserved.every(({ reply, key }) => !valuesIn(value.pattern, reply, key)[0]),
    },
    missing: {
      ...absent,
      pattern: absent.pattern + (startsValue ? atEnd : ''),
      // Many clients print the same after an error, and an error may follow the start of a reply.
      isSure: absent.isSure && !isClient && absent.pattern.endsWith('$') && saysMissing.test(absent.reply),
    },
  };
  const named = replyFacts.filter((name) => name !== 'missing' || absent.isSure || stated.missing);
  const facts = named.map((name) => {
    const pattern = stated[name];
    return { name, ...proposed[name], ...(pattern && { pattern, isSure: true }) };
  });
  const fields = facts.flatMap(({ name, pattern, isSure }) =>
    isSure ? [[name, pattern]] : name === 'missing' ? [['probablyMissing', pattern]] : [],
  );
  const protocol = {
    ...requests,
    ...(Object.fromEntries(fields) as Protocol),
    ...(writtenWith && stated.written === undefined && { writtenWith }),
    ...(refused.length > 0 && { spareKey: 'ordealspare' }),
  };
  return { protocol, facts, hasSiblings };
}

/** Gives a reply with its placeholders, and without the lines that every kind has, such as a menu, unless they may be a status. */
function ownLines({ written, found, missing }: Samples): (sample: Sample) => string {
  const linesOf = ({ key, value, reply }: Sample): readonly string[] =>
    reply
      .replaceAll(key, '{key}')
      .replaceAll(value, '{value}')
      .match(/.*\S.*/g) ?? [];
  const formOf = (line: string): string => line.replaceAll(/\d+/g, '0');
  const kinds = [written, found, missing].map((kind) => new Set(kind.flatMap(linesOf).map(formOf)));
  const isOwn = (line: string): boolean =>
    /true|"(ok|success)"|^\W*ok\W*$|^200 /i.test(line) || kinds.some((forms) => !forms.has(formOf(line)));
  return (sample) => linesOf(sample).filter(isOwn).join('\n');
}

type ValueFact = Omit<Fact, 'name'> & Pick<Proposal, 'hasSiblings'>;

/** Takes only the word before the value, if the rest varies or holds siblings. */
function valueOf(found: readonly Sample[], own: (sample: Sample) => string): ValueFact {
  const whole = patternOf(found.map(own), /\{value\}/);
  const [, lead = ''] = /([a-z]+[^\w\n{]+)\{value\}/i.exec(whole.reply) ?? [];
  const near = /\[\W*$/.test(lead)
    ? `${literal(lead.replace(/(?<=\[)\W*$/, ''))}([^\\]]+)`
    : literal(lead) + capture;
  const valuesBy = (pattern: string): readonly (readonly string[])[] =>
    found.map(({ reply, key }) => valuesIn(pattern, reply, key));
  const wasWritten = (word: string): boolean => found.some(({ value }) => value === word);
  const hasSiblings =
    lead !== '' && valuesBy(near).some((words) => words.length > 1 && words.every(wasWritten));
  const isNear = hasSiblings || (lead !== '' && !whole.isSure);
  const pattern = isNear ? near : whole.pattern.replaceAll('{value}', capture);
  const isSure = valuesBy(pattern).every(
    (words, at) => words.includes(found[at]!.value) && (hasSiblings || words.length === 1),
  );
  return { pattern, reply: whole.reply, isSure: isSure && (isNear || whole.isSure), hasSiblings };
}

/** The one form of these replies, or else the start that they share if it is `telling`, or else their few forms. */
export function patternOf(replies: readonly string[], telling = affirms): Omit<Fact, 'name'> {
  const [reply = ''] = replies;
  const all = replies.map((text) => [...text.matchAll(/\{key\}|\{value\}|\w[\w-]*| +|[^]/g)]);
  const numbers = all.map((tokens) => tokens.filter(([token]) => /\d/.test(token)));
  const forms = all.map((tokens, row) =>
    tokens.map((match) => {
      const { 0: token, index, input } = match;
      if (token === '\n') return '$[^]*^';
      // The spaces of a column shrink as its content grows.
      if (!/\d/.test(token))
        return /^\{\w/.test(token) ? token : token.startsWith('  ') ? ' +' : literal(token);
      // A counter or a length takes three values. Two may be statuses such as 200 and 201, which say nothing about 500.
      const seen = new Set(numbers.map((others) => others[numbers[row]!.indexOf(match)]?.[0] ?? token));
      const varies = seen.size > 2 || /\d{4}|^(n|node|server)[-_]?\d/i.test(token);
      if (!varies && !changingField.test(input.slice(0, index))) return token;
      return /^\d+$/.test(token) ? String.raw`\d+` : String.raw`\w[\w-]*(?<=\d[\w-]*)`;
    }),
  );
  const wholes = forms.map((form) => (form.length > 0 ? `^${form.join('')}$` : `(?<![^])${atEnd}`));
  const distinct = [...new Set(wholes)];
  const [first = []] = forms;
  const length = first.findIndex((token, at) => forms.some((form) => form[at] !== token));
  const start = `^${first.slice(0, length < 0 ? undefined : length).join('')}`;
  const tells = telling.test(start.replaceAll('\\', '')) && !start.endsWith('{value}');
  if (distinct.length > 1 && tells) return { pattern: start, reply, isSure: true };
  const isFew = distinct.length > 0 && distinct.length <= formsMax;
  return { pattern: isFew ? distinct.join('|') : start, reply, isSure: isFew };
}

/** A regular expression that matches only this text. `RegExp.escape` would be hard to read. */
export function literal(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
}
