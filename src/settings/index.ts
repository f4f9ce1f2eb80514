export { PLUGIN_PREFIX, ruleIdOf } from './eslint-habits.ts';
export { layOver, openSettings } from './open-settings.ts';
export type { SettingsTree } from './open-settings.ts';
export { CONTEXTS, PRESETS, settingsSchema } from './schema.ts';
export { DEFAULT_SETTINGS } from './settings.ts';
export type { ClientSetting, PlaceOfTime } from './client-schema.ts';
export type { Settings } from './settings.ts';
export type { Schema } from './json-schema.ts';
export { violations } from './violations.ts';
