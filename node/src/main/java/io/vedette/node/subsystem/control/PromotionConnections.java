package io.vedette.node.subsystem.control;

import io.vedette.control.lease.LivenessClientName;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import java.util.Set;

/**
 * Decides which connections stay open when a copy becomes the master. Clients are disconnected so
 * that they learn the new roles, but a reconnection of replicas or sentinels would only delay the
 * first write.
 */
final class PromotionConnections {
  private static final Set<String> HANDSHAKE_COMMANDS = Set.of("ping", "auth", "replconf");

  /** An older connection whose last command was a PING is an idle client. */
  private static final int MAX_HANDSHAKE_MS = 1_000;

  private PromotionConnections() {}

  static boolean isKept(Session session, long wallMs) {
    return session.kind() == ClientKind.NORMAL
        && session.proxy() == null
        && (LivenessClientName.matches(session.name()) || mayBeReplica(session, wallMs));
  }

  /** A replica that has received the new topology first looks like any client until its PSYNC. */
  private static boolean mayBeReplica(Session session, long wallMs) {
    CommandSpec last = session.lastCommand();
    return wallMs - session.connectedAtMs() < MAX_HANDSHAKE_MS
        && (last == null || HANDSHAKE_COMMANDS.contains(last.name()));
  }
}
