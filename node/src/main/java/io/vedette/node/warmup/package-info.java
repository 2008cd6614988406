/**
 * Runs a synthetic load on scratch shard copies or a scratch proxy while a new process is idle, so
 * that the JIT compilers translate the command path before clients need it. Start at {@link
 * io.vedette.node.warmup.WarmUp}.
 */
package io.vedette.node.warmup;
