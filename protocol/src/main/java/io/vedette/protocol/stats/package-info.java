/** The sizes, rates and latency histograms that INFO reports. */
package io.vedette.protocol.stats;
