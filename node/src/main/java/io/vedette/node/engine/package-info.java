/**
 * One shard copy: the actor that receives batches, and the core that executes them against the key
 * space, feeds the stream of writes and answers. Everything else that a copy does is a {@link
 * io.vedette.node.engine.Subsystem} of the {@link io.vedette.node.engine.ShardCopyContext}, of
 * which the engine knows no more than that.
 */
package io.vedette.node.engine;
