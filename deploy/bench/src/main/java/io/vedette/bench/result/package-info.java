/** What was measured: medians, rounds, tables and plots. */
package io.vedette.bench.result;
