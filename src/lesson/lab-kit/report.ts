import * as v from 'valibot';
import type { Detail } from '../../node/runtime/host.ts';
import type { Json } from '../../node/vocabulary.ts';
import { isJson } from '../../node/wire/schema.ts';
import type { AnyLab } from './lab.ts';

/**
 * How a report gets from a protocol to those who read it: as a note in the node's trace. Nodes may lie, so whatever
 * reads a report has to get it from `reportIn`, which checks it against the lab's schema.
 */

export type ReportedFields = { readonly [field: string]: Json | undefined };

/** The kind of the notes that hold reports. */
export const REPORT_NOTE = 'told';

/** A note only holds texts, numbers, booleans and null. A list or a record is in it as JSON, under `name:json`. */
const JSON_SUFFIX = ':json';

/** The most characters in one field: four times as many as any lab reports in a full class. */
const MAX_FIELD_LENGTH = 4_000;

const isStructured = (value: unknown): value is object => typeof value === 'object' && value !== null;

function isWithinLimits(value: unknown): boolean {
  if (isStructured(value)) return isJson(value) && JSON.stringify(value).length <= MAX_FIELD_LENGTH;
  return typeof value === 'string' ? value.length <= MAX_FIELD_LENGTH : value !== Infinity && value !== -Infinity;
}

export type ReportSchema = v.GenericSchema<unknown, ReportedFields>;

type Reporting = { readonly protocol: Pick<AnyLab['protocol'], 'reports'> };

const schemas = new WeakMap<Reporting['protocol']['reports'], ReportSchema>();

/** What a node may report in one go: any of the lab's fields. Other fields are dropped. */
export function reportSchemaOf({ protocol: { reports } }: Reporting): ReportSchema {
  let schema = schemas.get(reports);
  if (schema === undefined) schemas.set(reports, (schema = newReportSchema(reports)));
  return schema;
}

function newReportSchema(reports: v.ObjectEntries): ReportSchema {
  return v.pipe(
    v.partial(v.object(reports)),
    v.check((report) => Object.values(report).every(isWithinLimits), 'That’s too much to report'),
  ) as ReportSchema;
}

export function noteOfReport(fields: ReportedFields): Detail {
  const note: { [key: string]: Detail[string] } = {};
  for (const [field, value] of Object.entries(fields)) {
    if (isStructured(value)) note[field + JSON_SUFFIX] = JSON.stringify(value);
    else if (value !== undefined) note[field] = value;
  }
  return note;
}

/** Null if the note holds something that this lab never reports. */
export function reportIn(note: Detail, lab: Reporting): ReportedFields | null {
  const fields = fieldsIn(note);
  const report = fields && v.safeParse(reportSchemaOf(lab), fields, { abortEarly: true });
  return report?.success ? report.output : null;
}

/** The fields as they were reported, unchecked. Null if one of them isn't JSON. */
export function fieldsIn(note: Detail): ReportedFields | null {
  const keys = Object.keys(note);
  if (!keys.some((key) => key.endsWith(JSON_SUFFIX))) return note;
  try {
    return Object.fromEntries(
      keys.map((key) =>
        key.endsWith(JSON_SUFFIX) ? [key.slice(0, -JSON_SUFFIX.length), JSON.parse(`${note[key]}`)] : [key, note[key]],
      ),
    );
  } catch {
    return null;
  }
}
