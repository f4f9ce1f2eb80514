/** Functions of aws-xray-sdk and of the Powertools tracer that instrument their first argument and return it. */
export const tracingWrappers: ReadonlySet<string> = new Set([
  'captureAWS',
  'captureAWSClient',
  'captureAWSv3Client',
  'captureHTTPs',
  'captureHTTPsGlobal',
]);

/** Where Mongoose finds the project's own methods of a model or document: on the schema given to `model(name, schema)`. */
export const schemaMethods = {
  modelKind: 'model',
  schemaArgument: 1,
  /** The schema's property, by the kind of value that gets its functions. */
  tables: new Map([
    ['model', 'statics'],
    ['document', 'methods'],
  ]),
} as const;
