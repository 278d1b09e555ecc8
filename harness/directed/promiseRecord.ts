/** Records what the promises need to know about a directed run, and what its operations do not show (checkers/promises/record.ts). */
import { fieldsOf, type Json } from '../base/json.ts';
import { LogRecorder } from '../checkers/promises/logRule.ts';
import { searchEvents } from '../checkers/promises/record.ts';
import type { NodeResponse } from '../client/client.ts';
import type { NemesisEvent, Op } from '../contract/event.ts';
import type { OptionValues } from '../contract/system.ts';
import type { Completion } from '../generator/interpreter.ts';
import { record } from '../run/actions.ts';
import type { DirectedRun } from '../run/director.ts';
import type { OperationStep } from './directedTest.ts';

export class PromiseRecord {
  private readonly run: DirectedRun;
  private readonly options: OptionValues;
  /** No event can be recorded while another is. */
  private readonly pending: NemesisEvent[];
  private readonly logs = new LogRecorder();
  private lastResponse: NodeResponse['outcome'] | undefined;

  /** `options` are the model's. */
  constructor(run: DirectedRun, options: OptionValues, isVirtual: boolean) {
    this.run = run;
    this.options = options;
    this.pending = [{ f: searchEvents.judged, value: { isVirtual } }];
  }

  onInvocation(invocation: Op, { level: own, omits, isOfLog }: OperationStep): void {
    this.logs.observe(invocation);
    const level = omits === 'level' ? undefined : (own ?? this.options['level']);
    this.add(invocation.index, {
      ...((level === 'ONE' || level === 'ALL') && { level }),
      ...(omits !== undefined && { omits }),
      ...(isOfLog && { isOfLog }),
    });
  }

  onResponse({ outcome }: NodeResponse): void {
    this.lastResponse = outcome;
  }

  /** `recorded` differs for a read that came too early (lateReads.ts). */
  onCompletion({ index, f }: Op, actual: Completion, recorded: Completion): void {
    if (actual.type !== 'ok') return;
    const { body, logOf } = this.lastResponse ?? {};
    const clock = fieldsOf(body)['vector_clock'];
    if (f === 'write' && clock !== undefined) this.add(index, { clock });
    if (f === 'read' && logOf !== undefined)
      this.add(index, { logs: this.logs.changes(this.run.members, logOf) });
    if (f === 'read' && recorded.type !== 'ok') this.add(index, { returned: actual.value });
  }

  /** Call it before any fault is stopped. */
  onEnding(): void {
    this.pending.push({ f: searchEvents.ending, value: {} });
    this.flush();
  }

  flush(): void {
    for (const event of this.pending.splice(0)) record(this.run, event);
  }

  private add(op: number, details: Readonly<Record<string, Json>>): void {
    if (Object.keys(details).length > 0)
      this.pending.push({ f: searchEvents.request, value: { op, ...details } });
  }
}
