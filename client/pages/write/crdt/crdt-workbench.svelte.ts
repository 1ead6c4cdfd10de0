import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import type { CheckedStep } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type CrdtReport, crdtReportSchema, type TryCrdtRequest } from '../../../sandbox/crdt-requests.ts';
import starter from './download/crdt.ts?raw';
import { ProjectWorkbench } from '../project-workbench.svelte.ts';

/** The state of the page ‘Build a CRDT’: the student's code, and how it has fared in each step. */
export class CrdtWorkbench extends ProjectWorkbench {
  /** By the step's number. A step that hasn't been checked is missing. */
  checked = $state.raw<ReadonlyMap<number, CheckedStep>>(new Map());

  constructor() {
    super({ name: CRDT_PROJECT, file: CRDT_FILE, starter, stepCount: CRDT_STEPS.length });
  }

  get passed(): number {
    return [...this.checked.values()].filter(({ finding }) => finding === null).length;
  }

  get firstFinding() {
    const findings = [...this.checked].flatMap(([step, { finding }]) => (finding ? { ...finding, step } : []));
    return findings[0] ?? null;
  }

  async try(): Promise<void> {
    this.checked = new Map();
    const order = { does: 'try crdt', code: this.code } satisfies TryCrdtRequest;
    await this.run(order, crdtReportSchema, (report: Extract<CrdtReport, { step: number }>) => {
      this.checked = new Map([...this.checked, [report.step, report]]);
      if (report.finding === null) this.everPassed.add(report.step);
    });
  }
}
