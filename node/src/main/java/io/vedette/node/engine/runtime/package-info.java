/** The services of a shard's thread: messages, clocks, background jobs and child actors. */
package io.vedette.node.engine.runtime;
