/** The settings for reads from replicas, which nodes store and proxies apply. */
package io.vedette.protocol.reads;
