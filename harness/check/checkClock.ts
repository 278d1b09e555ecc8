/**
 * The clock of a check's budget, which gives all explanations together at most two periods. A period is as long as the verdict took.
 * In the first, the clock runs as usual. In the second, it runs through all that is left of the budget. A plain deadline would leave
 * nothing for the later explanations, while this shortens every share of the budget in proportion.
 */

/** So that a short history is explained in the same way on a busy machine. */
const periodMinMs = 1_500;
/** The least share of the budget for a period, so that a user who raises it gets longer explanations. */
const periodShareMin = 1 / 40;

export class CheckClock {
  private readonly realMs: () => number;
  private hurriesFromMs = Infinity;
  private speed = 1;

  constructor(realMs: () => number = () => performance.now()) {
    this.realMs = realMs;
  }

  readonly nowMs = (): number => {
    const realMs = this.realMs();
    return realMs + Math.max(0, realMs - this.hurriesFromMs) * (this.speed - 1);
  };

  /** Call it once, when the verdict is known and `remainingMs` of `budgetMs` are left. */
  startExplaining(budgetMs: number, remainingMs: number): void {
    const periodMs = Math.max(budgetMs - remainingMs, periodMinMs, periodShareMin * budgetMs);
    this.hurriesFromMs = this.realMs() + periodMs;
    this.speed = Math.max(1, (remainingMs - periodMs) / periodMs);
  }
}
