package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Links a transaction to the connection on which its client watches keys of this shard. The
 * transaction arrives on another connection, from the proxy or from its coordinator.
 */
public final class WatchTokens {
  private static final int TOKEN = 2;

  private final Map<String, Session> sessions = new HashMap<>();
  private final Map<Session, String> tokens = new IdentityHashMap<>();

  /** Handles {@code VEDETTE WATCHED}. */
  public void register(Execution x) {
    onClosed(x.session());
    sessions.put(x.text(TOKEN), x.session());
    tokens.put(x.session(), x.text(TOKEN));
    x.reply().ok();
  }

  public void onClosed(Session session) {
    sessions.remove(tokens.remove(session));
  }

  /** Whether the keys are still watched and unchanged. */
  public boolean isIntact(String token) {
    Session session = sessions.get(token);
    return session != null && session.watches().size() > 0 && !session.watches().isBroken();
  }
}
