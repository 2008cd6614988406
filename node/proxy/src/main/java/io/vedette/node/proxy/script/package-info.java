/** What the proxy knows about the keys of a script before a shard runs it. */
package io.vedette.node.proxy.script;
