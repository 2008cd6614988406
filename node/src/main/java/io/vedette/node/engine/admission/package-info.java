/**
 * Decides whether a command is executed, queued or rejected. Start with {@code
 * CommandPreconditions}.
 */
package io.vedette.node.engine.admission;
