/**
 * Appends the effects of commands and expiry to the replication stream. Start with {@code
 * WritePropagation}.
 */
package io.vedette.node.engine.propagation;
