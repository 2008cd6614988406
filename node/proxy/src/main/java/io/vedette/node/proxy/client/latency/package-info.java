/** Samples the latency of commands, and extracts slow commands for the slow log. */
package io.vedette.node.proxy.client.latency;
