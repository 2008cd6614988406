/** Measures what the clients get: latencies, failed commands and outages. */
package io.vedette.node.proxy.service;
