import { CRDT_FILE, CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import type { CheckedStep } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type CrdtReport, crdtReportSchema, type TryCrdtRequest } from '../../../sandbox/crdt-requests.ts';
import starter from './download/crdt.ts?raw';
import { ProjectWorkbench } from '../project-workbench.svelte.ts';

/** The state of the page ‘Build a CRDT’: the student's code, and how it has fared in each step. */
export class CrdtWorkbench extends ProjectWorkbench {
  /** The checked steps, by number. A `finding` is the mistake that was found, or null if the step passed. */
  resultsByStep = $state.raw<ReadonlyMap<number, CheckedStep>>(new Map());

  constructor() {
    super({ name: CRDT_PROJECT, file: CRDT_FILE, starter, stepCount: CRDT_STEPS.length });
  }

  get passedCount(): number {
    return [...this.resultsByStep.values()].filter(({ finding }) => finding === null).length;
  }

  get firstFailure() {
    const findings = [...this.resultsByStep].flatMap(([step, { finding }]) => (finding ? { ...finding, step } : []));
    return findings[0] ?? null;
  }

  async try(): Promise<void> {
    this.resultsByStep = new Map();
    const request = { kind: 'try crdt', code: this.code } satisfies TryCrdtRequest;
    await this.run(request, crdtReportSchema, (report: Extract<CrdtReport, { step: number }>) => {
      this.resultsByStep = new Map([...this.resultsByStep, [report.step, report]]);
      if (report.finding === null) this.stepsEverPassed.add(report.step);
    });
  }
}
