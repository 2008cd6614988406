/**
 * Diagnostics for operators: SLOWLOG, LATENCY, MONITOR, command statistics and the keyspace
 * notification setting. Start with {@link
 * io.vedette.node.subsystem.diagnostics.DiagnosticsSubsystem}. {@link
 * io.vedette.node.subsystem.diagnostics.CommandRecorder} observes commands and times only some of
 * them, because reading the clock is expensive compared with a fast command.
 */
package io.vedette.node.subsystem.diagnostics;
