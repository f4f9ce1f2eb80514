/** HTTP requests that take long when they are healthy, and the duration to advise for each. */

/** Recognised by a part of the URL. */
export const slowEndpoints: readonly { readonly ms: number; readonly urlParts: readonly string[]; readonly quickEnding?: string }[] = [
  {
    // Generative models. Listing them runs none.
    quickEnding: '/models',
    ms: 300_000,
    urlParts: [
      'api.openai.com',
      '.openai.azure.com',
      'api.anthropic.com',
      'generativelanguage.googleapis.com',
      'api.mistral.ai',
      'api.groq.com',
      'api.cohere.',
      'api.deepseek.com',
      'openrouter.ai',
      'bedrock-runtime.',
      '/chat/completions',
      '/v1/completions',
      ':generateContent',
      ':11434',
    ],
  },
  // A Lambda function runs for up to 900 s.
  { ms: 910_000, urlParts: ['.lambda-url.'] },
];

/** Recognised by the type of the body or the function that creates it. The body is an argument or one of `bodyOptions`. */
export const uploads = {
  ms: 600_000,
  bodyOptions: ['body', 'data'],
  /** An item of `attachments` with one of these is part of a chat message, as in Slack, and not a file. */
  cardFields: new Set(['color', 'fallback', 'blocks', 'fields']),
  names: new Set(['FormData', 'File', 'Readable', 'ReadStream', 'createReadStream', 'openAsBlob']),
  texts: new Set(['string', 'String', 'JSON.stringify']),
} as const;

/** The options of HTTP clients that hold a URL. */
export const urlOptions = ['url', 'uri', 'baseURL', 'baseUrl', 'prefixUrl', 'hostname', 'host'] as const;
