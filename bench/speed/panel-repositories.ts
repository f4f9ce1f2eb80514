/** Large services on GitHub, and the commit at which each is measured. */
export const PANEL: ReadonlyMap<string, string> = new Map([
  ['Unleash/unleash', 'ceeb5a9ca6d0beb0cabf041d6a27ffd2d6501859'],
  ['teableio/teable', 'c398cf4e0d79dfba72a3c8e98234e6b5d8bc17a6'],
  ['logto-io/logto', '1fbc55441fd28d9e3e7d69c1522e7654dccfe99c'],
  ['bluesky-social/atproto', 'd6296a1cfdb40a773319cb59061300e4e8e52f26'],
  ['dubinc/dub', '1de955f782a72e1eff7b201ae54a909d5ceb5722'],
  ['langfuse/langfuse', '62751446149b702b419a9292ddfc2280cdf74b8c'],
  ['triggerdotdev/trigger.dev', 'b082e44389337dc6505d590737a6df70867cc8f4'],
  ['Nine-Minds/alga-psa', '432f5f5887b089e9179655e2c856fd34d0912295'],
]);
