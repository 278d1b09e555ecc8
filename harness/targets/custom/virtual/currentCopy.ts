/**
 * Each simulated run evaluates the test file anew, for its clients. `generate` and the checkers are taken from that copy too.
 * So they share variables with the operations, as in a real run, `Math.random` is seeded, and no run affects the next.
 */
import type { UserChecker } from '../../../checkers/checker.ts';
import { testWithDeadlines } from '../deadlines.ts';
import type { CustomTest, RunCheck, TestDefinition } from '../defineTest.ts';

type Checks = Readonly<Record<string, RunCheck>>;
type Clone = <Value>(value: Value) => Value;

export class CurrentCopy {
  private test: TestDefinition | undefined;
  private clone: Clone = (value) => value;

  /** `clone` copies data into the realm of `test`, where it is deeply equal to the test's own. */
  set(test: TestDefinition, clone: Clone): void {
    this.test = testWithDeadlines(test);
    this.clone = clone;
  }

  /** The same test, whose functions call those of the current copy once there is one. */
  delegating(original: TestDefinition): TestDefinition {
    const { checkers } = original;
    return {
      ...original,
      ...(original.workload === undefined && { generate: this.generateOf(original) }),
      ...(checkers && {
        checkers: Array.isArray(checkers) ? this.checkersOf(checkers) : this.checksOf(checkers as Checks),
      }),
    } as TestDefinition;
  }

  private generateOf(original: CustomTest): unknown {
    const generate = (...args: Parameters<CustomTest['generate']>): unknown =>
      ((this.test ?? original) as CustomTest).generate(...args);
    // The number of parameters tells whether it reacts to results.
    return Object.defineProperty(generate, 'length', { value: original.generate.length });
  }

  private checkersOf(originals: readonly UserChecker[]): readonly UserChecker[] {
    return originals.map((original, at) => ({
      ...original,
      name: original.name,
      meaning: original.meaning,
      check: (...args) => {
        const current = (this.test?.checkers as readonly UserChecker[] | undefined)?.[at] ?? original;
        return current.check(...args);
      },
    }));
  }

  private checksOf(originals: Checks): Checks {
    const checks = Object.entries(originals).map(([name, original]) => {
      const check: RunCheck = (...args) => {
        const current = (this.test?.checkers as Checks | undefined)?.[name] ?? original;
        return current(...this.clone(args));
      };
      return [name, check] as const;
    });
    return Object.fromEntries(checks);
  }
}
