/** Manually stepped tests of a proxy: routing, retries and final responses. */
import assert from 'node:assert/strict';
import { busy, elsewhere, lost, n1, n2, n3, ok, ProxyStepper } from './stepper.ts';

describe('proxy', () => {
  describe('finds the leader', () => {
    it('by polling all nodes periodically, with one request in flight to each', () => {
      const proxy = new ProxyStepper();
      assert.deepEqual(
        proxy.polls.map(({ to }) => to),
        [n1, n2, n3],
      );
      proxy.run(1000);
      assert.equal(proxy.polls.length, 3, 'no node has responded');
      proxy.hear(n2, 1, n3);
      proxy.run(300);
      assert.equal(proxy.polls.length, 4);
    });

    it('by the highest reported term, whichever node reports it', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n2, 3);
      proxy.hear(n1, 2);
      assert.deepEqual(proxy.core.status(), {
        role: 'proxy',
        leader: n2,
        term: 3,
        latestTerm: 3,
        open: 0,
      });
      proxy.hear(n3, 4, n3);
      assert.equal(proxy.core.status().leader, n3);
    });

    it('by following the first redirect immediately, and later ones after a backoff', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      const id = proxy.put('c/1');
      proxy.answer(elsewhere(n2));
      assert.equal(proxy.to, n2);
      proxy.answer(elsewhere(n1));
      assert.equal(proxy.asked.length, 0, 'two nodes redirect to each other');
      proxy.run(50);
      assert.equal(proxy.to, n1);
      proxy.answer(ok);
      assert.deepEqual(proxy.answers.get(id), ok);
    });

    it('without following a redirect to an unknown node', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      proxy.put('c/1');
      proxy.answer(elsewhere('n9' as typeof n1));
      proxy.run(50);
      assert.equal(proxy.to, n1);
    });
  });

  describe('routes reads', () => {
    const readers = (options: Record<string, string>): string[] => {
      const proxy = new ProxyStepper(options);
      proxy.hear(n1, 1);
      for (let read = 0; read < 6; read++) proxy.get();
      return proxy.asked.map(({ to }) => to);
    };

    it('round-robin to followers, to the leader, or round-robin to all nodes', () => {
      assert.deepEqual(new Set(readers({})), new Set([n2, n3]));
      assert.deepEqual(new Set(readers({ reads: 'leader' })), new Set([n1]));
      assert.deepEqual(new Set(readers({ reads: 'any' })), new Set([n1, n2, n3]));
    });

    it('away from a node that has failed', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      const id = proxy.get();
      const { to } = proxy.answer(null);
      proxy.run(20);
      assert.notEqual(proxy.to, to);
      proxy.answer(ok);
      assert.deepEqual(proxy.answers.get(id), ok);
      for (let read = 0; read < 4; read++) proxy.get();
      assert(proxy.asked.every((asked) => asked.to !== to));
    });

    it('until the deadline, then returns a definite error', () => {
      const proxy = new ProxyStepper();
      const id = proxy.get();
      for (let attempt = 0; attempt < 50 && !proxy.answers.has(id); attempt++) {
        if (proxy.asked.length > 0) proxy.answer(attempt % 2 === 0 ? null : busy);
        proxy.run(20);
      }
      const answer = proxy.answers.get(id);
      assert.equal(answer?.status, 503);
      assert.equal((answer.body as { code: number }).code, 11);
    });
  });

  describe('retries a write', () => {
    it("after an unknown outcome, with the client's Request-Id", () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      const id = proxy.put('c/7');
      proxy.answer(lost);
      proxy.run(30);
      assert.deepEqual(proxy.requestIds, ['c/7']);
      proxy.answer(ok);
      assert.deepEqual(proxy.answers.get(id), ok);
    });

    it('with one generated Request-Id for all attempts, if the client sent none', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      proxy.put();
      const [first] = proxy.requestIds;
      assert.match(first ?? '', /^proxy-n4-1-\d+-1\/1$/);
      proxy.answer(null);
      proxy.run(30);
      assert.deepEqual(proxy.requestIds, [first]);
    });

    it('with ids that are unique across pending requests and incarnations', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      proxy.put();
      proxy.put();
      const [first = '', second = ''] = proxy.requestIds;
      assert.notEqual(first.split('/')[0], second.split('/')[0]);
      proxy.answer(ok);
      proxy.put();
      const third = proxy.requestIds.at(-1);
      assert.equal(third, `${first.split('/')[0]}/2`, 'a released lane is reused');
      const later = new ProxyStepper({}, null, 2);
      later.hear(n1, 1);
      later.put();
      assert(![first, second].includes(later.requestIds[0] ?? ''));
    });

    it('never after an unknown outcome with resend=off', () => {
      for (const unclear of [null, lost]) {
        const proxy = new ProxyStepper({ resend: 'off' });
        proxy.hear(n1, 1);
        const id = proxy.put('c/1');
        proxy.answer(unclear);
        assert.equal((proxy.answers.get(id)?.body as { code: number } | undefined)?.code, 0);
        proxy.run(2000);
        assert.equal(proxy.asked.length, 0);
      }
    });

    it('after a definite rejection, even with resend=off', () => {
      const proxy = new ProxyStepper({ resend: 'off' });
      proxy.hear(n1, 1);
      const id = proxy.put('c/1');
      proxy.answer(busy);
      proxy.run(30);
      proxy.answer(ok);
      assert.deepEqual(proxy.answers.get(id), ok);
    });

    it('after an attempt times out, and still accepts its late response', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      const id = proxy.put('c/1');
      proxy.run(300);
      assert.equal(proxy.asked.length, 2);
      proxy.answer(ok);
      assert.deepEqual(proxy.answers.get(id), ok);
      proxy.answer(ok);
    });
  });

  describe('responds', () => {
    it("with the node's final response, unchanged", () => {
      for (const status of [200, 400, 404, 409]) {
        const proxy = new ProxyStepper();
        proxy.hear(n1, 1);
        const id = proxy.put('c/1');
        const answer = { status, body: { any: 'thing' } };
        proxy.answer(answer);
        assert.deepEqual(proxy.answers.get(id), answer);
      }
    });

    it('with an indefinite error if all attempts at a write were rejected, since a copy may still arrive', () => {
      const proxy = new ProxyStepper();
      const id = proxy.put('c/1');
      while (!proxy.answers.has(id)) {
        if (proxy.asked.length > 0) proxy.answer(busy);
        proxy.run(20);
      }
      assert.equal(proxy.answers.get(id)?.status, 504);
    });

    it('with a definite error if a write was never sent', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      for (let client = 0; client < 20; client++) proxy.put(`c${client}/1`);
      const id = proxy.put('last/1');
      proxy.run(5000);
      assert(!proxy.requestIds.includes('last/1'));
      assert.equal(proxy.answers.get(id)?.status, 503);
    });

    it('with an indefinite error if any attempt had an unknown outcome', () => {
      const proxy = new ProxyStepper();
      const id = proxy.put('c/1');
      proxy.answer(null);
      while (!proxy.answers.has(id)) {
        if (proxy.asked.length > 0) proxy.answer(busy);
        proxy.run(20);
      }
      assert.equal(proxy.answers.get(id)?.status, 504);
      assert.equal((proxy.answers.get(id)?.body as { code: number } | undefined)?.code, 0);
    });

    it('to every request even if no node does, and limits pending requests', () => {
      const proxy = new ProxyStepper();
      proxy.hear(n1, 1);
      const ids = Array.from({ length: 300 }, (_, at) => (at % 2 === 0 ? proxy.put() : proxy.get()));
      assert.equal(proxy.answers.size, 44, 'requests beyond 256 are rejected');
      assert.equal(proxy.core.status().open, 256);
      const underWay = proxy.asked.filter(({ to }) => to === n1).length;
      assert(underWay <= 12, `${underWay} are in flight to the leader`);
      proxy.run(1500);
      assert(ids.every((id) => proxy.answers.has(id)));
      assert.equal(proxy.core.status().open, 0);
    });
  });
});
