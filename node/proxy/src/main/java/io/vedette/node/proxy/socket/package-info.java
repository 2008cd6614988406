/** The proxy's event loops, and its sockets to clients and shards. */
package io.vedette.node.proxy.socket;
