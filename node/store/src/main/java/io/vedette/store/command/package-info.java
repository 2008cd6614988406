/**
 * The framework for implementing commands. Start with {@code CommandHandler}, which implements one
 * command, and {@link io.vedette.store.command.Execution}, which gives it the arguments, the
 * keyspace and the reply buffer. {@code Commands} is the registry of handlers, and {@code Session}
 * is the state of the calling client.
 */
package io.vedette.store.command;
