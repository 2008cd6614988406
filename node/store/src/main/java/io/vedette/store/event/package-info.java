/**
 * Keyspace notifications. Commands report events through {@link
 * io.vedette.store.command.Execution#notify}. {@code KeyspaceEvents} publishes those that {@code
 * EventSelection} ({@code notify-keyspace-events}) enables, and builds no message for the others.
 */
package io.vedette.store.event;
