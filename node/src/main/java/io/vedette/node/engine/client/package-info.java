/** The clients of a shard copy and the input that each has queued. */
package io.vedette.node.engine.client;
