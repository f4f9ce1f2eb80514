/** Safe access to parsed manifest data, whose shape is unknown. */

/** Reads an own property. Undefined if `value` is not an object or lacks the property. */
export function ownProperty(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as Readonly<Record<string, unknown>>)[name]
    : undefined;
}
