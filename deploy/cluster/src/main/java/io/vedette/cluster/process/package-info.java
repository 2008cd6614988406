/**
 * Starts and identifies local processes and allocates their ports. Start with {@link
 * io.vedette.cluster.process.Launcher}; see also {@link io.vedette.cluster.process.ProcessId} and
 * {@link io.vedette.cluster.process.FreePorts}.
 */
package io.vedette.cluster.process;
