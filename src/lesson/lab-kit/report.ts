import * as v from 'valibot';
import type { Detail } from '../../node/runtime/host.ts';
import type { Json } from '../../node/vocabulary.ts';
import { isJson } from '../../node/wire/schema.ts';
import type { TeamLab } from './kinds.ts';

/**
 * A lab's protocol reports values for people to see, such as ‘has a ticket’. Each report travels as an annotation in
 * the node's trace. Nodes may lie, so every reader has to use `parseReport`, which checks it against the lab's schema.
 */

export type ReportedFields = { readonly [field: string]: Json | undefined };

/** The kind of the annotations that hold reports. */
export const REPORT_KIND = 'told';

/** The field that `host.crash` reports, in any lab. */
export const CRASHED = 'crashed';

/** An annotation can't hold a list or an object, so those are stored as JSON, under the field's name plus this. */
const JSON_SUFFIX = ':json';

/** The most characters in one field: four times as many as any lab reports in a full class. */
export const MAX_FIELD_LENGTH = 4_000;

const isStructured = (value: unknown): value is object => typeof value === 'object' && value !== null;

function isWithinLimits(value: unknown): boolean {
  if (isStructured(value)) return isJson(value) && JSON.stringify(value).length <= MAX_FIELD_LENGTH;
  return typeof value === 'string' ? value.length <= MAX_FIELD_LENGTH : value !== Infinity && value !== -Infinity;
}

export type ReportSchema = v.GenericSchema<unknown, ReportedFields>;

type ReportingLab = Pick<TeamLab, 'reports'>;

const schemaCache = new WeakMap<ReportingLab['reports'], ReportSchema>();

/** What a node may report in one go: any of the lab's fields. Other fields are dropped. */
export function reportSchemaOf({ reports }: ReportingLab): ReportSchema {
  let schema = schemaCache.get(reports);
  if (schema === undefined) schemaCache.set(reports, (schema = newReportSchema(reports)));
  return schema;
}

function newReportSchema(reports: v.ObjectEntries): ReportSchema {
  return v.pipe(
    v.partial(v.object({ ...reports, [CRASHED]: v.literal(true) })),
    v.check((report) => Object.values(report).every(isWithinLimits), 'That’s too much to report'),
  ) as ReportSchema;
}

export function detailOfReport(fields: ReportedFields): Detail {
  const detail: { [key: string]: Detail[string] } = {};
  for (const [field, value] of Object.entries(fields)) {
    if (isStructured(value)) detail[field + JSON_SUFFIX] = JSON.stringify(value);
    else if (value !== undefined) detail[field] = value;
  }
  return detail;
}

/** Null if the annotation holds something that this lab never reports. */
export function parseReport(detail: Detail, lab: ReportingLab): ReportedFields | null {
  const fields = uncheckedFieldsIn(detail);
  const report = fields && v.safeParse(reportSchemaOf(lab), fields, { abortEarly: true });
  return report?.success ? report.output : null;
}

/** The fields as they were reported, unchecked. Null if one of them isn't JSON. */
export function uncheckedFieldsIn(detail: Detail): ReportedFields | null {
  const keys = Object.keys(detail);
  if (!keys.some((key) => key.endsWith(JSON_SUFFIX))) return detail;
  try {
    return Object.fromEntries(
      keys.map((key) =>
        key.endsWith(JSON_SUFFIX)
          ? [key.slice(0, -JSON_SUFFIX.length), JSON.parse(`${detail[key]}`)]
          : [key, detail[key]],
      ),
    );
  } catch {
    return null;
  }
}
