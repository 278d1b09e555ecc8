/**
 * Records every status that a node releases, so that a run on real processes can be checked for the model's invariants.
 * The nodes of a cluster share a folder, in which each has one file of JSON lines for all its incarnations.
 *
 * A status is written before the output of its step leaves. So a kill loses none that anyone has acted on, and the
 * machine's monotonic clock puts every cause before its effects.
 */
import { appendFileSync, fstatSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AssertionFailed } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { StatusCodec } from '../kernel/model.ts';

export type StatusLine = { readonly atNs: number } & (
  | { readonly kind: 'start'; readonly incarnation: number }
  | { readonly kind: 'status'; readonly status: unknown }
  | { readonly kind: 'assertion'; readonly why: string }
  /** The file has reached its limit, and lacks all later statuses. */
  | { readonly kind: 'full' }
);

export interface StatusLogSettings<Status> {
  readonly folder: string;
  readonly node: NodeId;
  readonly incarnation: number;
  readonly codec: StatusCodec<Status> | undefined;
  readonly bytesMax?: number;
}

/**
 * An empty file that a node deletes if it cannot write a line, which works even on a full disk. A gap in one node's
 * record could make any node look wrong.
 */
export const intactMark = 'statuses-intact';

/** Call it before the first node starts. */
export function createStatusFolder(folder: string): void {
  mkdirSync(folder);
  writeFileSync(join(folder, intactMark), '');
}

/** Bounds the disk space, and the time that the check takes. */
const bytesMaxDefault = 16 * 1024 * 1024;

export class StatusLog<Status> {
  private readonly settings: StatusLogSettings<Status>;
  /** Open for as long as the process lives. */
  private file: number | undefined;
  private bytes = 0;
  private hasEnded = false;
  private previous: Status | undefined;
  private previousJson = '';

  constructor(settings: StatusLogSettings<Status>) {
    this.settings = settings;
    this.write(`"kind":"start","incarnation":${settings.incarnation}`);
  }

  add(status: Status): void {
    if (this.hasEnded || status === this.previous) return;
    const { codec, bytesMax = bytesMaxDefault } = this.settings;
    if (this.bytes > bytesMax) {
      this.hasEnded = true;
      return this.write('"kind":"full"');
    }
    const json = JSON.stringify(codec?.encode(status, this.previous) ?? status);
    if (json !== this.previousJson) this.write(`"kind":"status","status":${json}`);
    this.previous = status;
    this.previousJson = json;
  }

  /** Only a failed assertion is surely the node's own fault. Another error may be the machine's. */
  addError(error: unknown): void {
    if (error instanceof AssertionFailed)
      this.write(`"kind":"assertion","why":${JSON.stringify(String(error))}`);
  }

  private write(fields: string): void {
    const { folder, node } = this.settings;
    // The line break comes first, since a kill may have cut the last line short.
    const line = Buffer.from(`\n{"atNs":${process.hrtime.bigint()},${fields}}`);
    try {
      if (this.file === undefined) {
        this.file = openSync(join(folder, node), 'a');
        this.bytes = fstatSync(this.file).size;
      }
      appendFileSync(this.file, line);
      this.bytes += line.length;
    } catch {
      this.hasEnded = true;
      rmSync(join(folder, intactMark), { force: true });
    }
  }
}
