/** Holds back the result of a task until those of all earlier tasks have come. */
export class TaskOrder<Task, Result> {
  /** In the order in which the tasks started. Undefined while one is running. */
  private readonly open = new Map<Task, Result | undefined>();
  private readonly onResult: (result: Result) => void;

  constructor(onResult: (result: Result) => void) {
    this.onResult = onResult;
  }

  /** The same tasks, whose order is noted as they are taken. */
  *noting(tasks: Iterable<Task>): Generator<Task> {
    for (const task of tasks) {
      this.open.set(task, undefined);
      yield task;
    }
  }

  add(task: Task, result: Result): void {
    this.open.set(task, result);
    for (const [first, due] of this.open) {
      if (due === undefined) return;
      this.open.delete(first);
      this.onResult(due);
    }
  }
}
