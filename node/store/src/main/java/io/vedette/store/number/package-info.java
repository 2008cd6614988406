/**
 * Floating-point parsing, formatting and arithmetic that match C, where Redis's results depend on
 * it: {@code CDouble} ({@code strtod}), {@code DoubleText} (formatting) and {@code LongDouble}
 * ({@code long double}).
 */
package io.vedette.store.number;
