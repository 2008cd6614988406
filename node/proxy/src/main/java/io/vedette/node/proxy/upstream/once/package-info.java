/** Exactly-once writes: numbers commands, and learns their outcomes after a lost socket. */
package io.vedette.node.proxy.upstream.once;
