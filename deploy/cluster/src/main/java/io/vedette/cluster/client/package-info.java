/**
 * A small blocking RESP2 client for status queries, drills and benchmarks. Start with {@link
 * io.vedette.cluster.client.RespClient}.
 */
package io.vedette.cluster.client;
