package io.vedette.control;

import io.vedette.control.message.Role;
import io.vedette.control.wire.PeerQueries;
import java.util.concurrent.CompletableFuture;

/**
 * The user {@code default} as the configuration of a node or proxy defines it. Only changes at run
 * time are replicated, so sentinels ask for this to learn whether the database has a password.
 *
 * @param isProxy whether a proxy process reported it
 * @param rules the user's ACL rules, with hashed passwords
 */
public record ConfiguredDefaultUser(boolean isProxy, String rules) {
  /** The subject of the query. */
  public static final String SUBJECT = "default-user";

  private static final String PROXY = Role.PROXY.actorName();

  /**
   * Answers the query. Call this before the control port opens, because a sentinel does not repeat
   * a query that was rejected.
   */
  public void registerQuery(PeerQueries queries) {
    queries.answer(SUBJECT, _ -> CompletableFuture.completedFuture(encode()));
  }

  /** Returns one line: the role and the rules. */
  public String encode() {
    return (isProxy ? PROXY : Role.NODE.actorName()) + " " + rules;
  }

  /** Reads the result of {@link #encode}. */
  public static ConfiguredDefaultUser parse(String line) {
    return new ConfiguredDefaultUser(
        line.startsWith(PROXY + " "), line.substring(line.indexOf(' ') + 1));
  }
}
