/** The options of proxy middleware. Read in http-proxy-middleware 2.0.9 and 4.2.2, and express-http-proxy 2.1.2. */
export const proxyOptions: Readonly<Record<'hooks' | 'pathRewriters', readonly string[]>> = {
  /** Functions that can change the outgoing request, and so can give it a timeout. */
  hooks: ['on.proxyReq', 'onProxyReq', 'proxyReqOptDecorator', 'plugins'],
  /** With one of these, the target may get another path than the proxy got. */
  pathRewriters: ['pathRewrite', 'proxyReqPathResolver'],
};
