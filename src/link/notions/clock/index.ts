/** Whether a value is a clock reading, and what a time is computed from. */
export { baseTimesOf, conversionOf, derivationOf, timeInputsOf } from './conversions.ts';
export { entropyOf, maxEntropy, type Entropy } from './entropy.ts';
export {
  clockReadingAt,
  fieldReadAt,
  isClockOperation,
  isFieldRead,
  isFromClock,
  isUnshiftedWallClock,
  MS_PER_SECOND,
  originOf,
  wallClockReading,
  type ClockReading,
  type FieldRead,
  type TimeOrigin,
} from './origin.ts';
export { callerArguments, readingHereOrInCallers, timeParameterOf, type PassedReading } from './parameters.ts';
