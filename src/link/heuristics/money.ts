// Names of money, balances and stock.
import { heuristic } from './define.ts';
import { tokenise } from './tokenise.ts';

export const BALANCE_WORD = heuristic(
  /^(?:balance|credit|wallet|fund|coin|gem|cash|money|point|earning|debt|cent|saldo|budget|refunded|escrow)s?$/,
  ['balance', 'credits'],
  ['balancer', 'endpoint'],
);
export const STOCK_WORD = heuristic(
  /^(?:stock|inventory|seat|spot|slot|ticket|capacity|sold|booked|reserved)s?$/,
  ['stock', 'seats'],
  ['stockist'],
);
/** A quantity whose meaning depends on its table. */
export const AMOUNT_WORD = heuristic(
  /^(?:amount|quantity|qty|available|remaining|left|hand|used|uses|usage|redemptions?|redeemed)$/,
  ['quantity', 'remaining'],
  ['views'],
);
export const BALANCE_TABLE = heuristic(/^(?:account|card|loan|invoice|voucher|coupon|promo|discount)s?$/, ['accounts'], ['users']);
export const STOCK_TABLE = heuristic(
  /^(?:product|variant|sku|inventorie|warehouse|book|room|reward)s?$/,
  ['products', 'inventories'],
  ['carts'],
);
/** `balanceVersion` and `stockAlerts` hold no value. */
export const BOOKKEEPING_WORD = heuristic(
  /^(?:at|id|version|attempt|retrie|retry|view|check|alert|number|seq|sequence|status|state|type|history|log|date|address)s?$/,
  ['version', 'id'],
  ['balance'],
);
/** Tested on the words of a name, joined by spaces. */
export const LEDGER_TABLE = heuristic(
  /\bledgers?\b|\b(?:wallet|credit|balance|point|stock|inventory)s? (?:transaction|entr|movement)/,
  ['ledger entries', 'wallet transactions'],
  ['transactions'],
);
export const MOVING_FUNCTION = heuristic(
  /^(?:(?:in|de)cre(?:ment|ase)|add|adjust|credit|debit|deduct|grant|refund|restore|transfer)_/,
  ['add_credits'],
  ['get_balance'],
);
export const PAYMENT_PATH = heuristic(
  /\/(?:charge|payment|payout|refund|transfer|withdrawal|withdraw|disbursement|debit|credit)s?\/?$/i,
  ['/v1/payouts', '/transfer'],
  ['/payments/search'],
);

/** What a column holds, by its name and that of its table: `balance`, `seatsTaken`, or `quantity` of `products`. */
export function valueHeldIn(column: string, table = ''): 'balance' | 'stock' | undefined {
  const words = tokenise(column);
  if (BOOKKEEPING_WORD.test(words.at(-1) ?? '')) return undefined;
  if (words.some((word) => BALANCE_WORD.test(word))) return 'balance';
  if (words.some((word) => STOCK_WORD.test(word))) return 'stock';
  const owners = words.some((word) => AMOUNT_WORD.test(word)) ? tokenise(table) : [];
  if (owners.includes('cart')) return undefined;
  if (owners.some((word) => BALANCE_WORD.test(word) || BALANCE_TABLE.test(word))) return 'balance';
  return owners.some((word) => STOCK_WORD.test(word) || STOCK_TABLE.test(word)) ? 'stock' : undefined;
}
