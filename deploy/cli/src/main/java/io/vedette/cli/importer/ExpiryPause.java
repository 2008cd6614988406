package io.vedette.cli.importer;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cluster.client.Reply;
import java.util.List;

/**
 * Suspends key expiration on the target while it lags behind the source. Otherwise a lock that was
 * renewed on the source could expire on the target before the renewal arrives.
 *
 * <p>The pause times out unless it is renewed, so an interrupted import does not leave it active.
 * Not thread-safe.
 */
final class ExpiryPause {
  private static final int HOLD_SECONDS = 30;
  private static final int RENEW_MS = 5_000;

  private final CommandChannel database;
  private boolean isHeld;
  private long renewedMs;

  ExpiryPause(CommandChannel database) {
    this.database = database;
  }

  /** Answers whether the database does so: a Redis cannot, and a user may lack the right. */
  boolean begin(long nowMs) {
    renewedMs = nowMs;
    // By its own clock, which may differ from this machine's.
    List<Reply> time = ask("TIME").items();
    boolean isSet = !time.isEmpty() && until(Long.parseLong(time.getFirst().text()) + HOLD_SECONDS);
    isHeld |= isSet;
    return isSet;
  }

  /** To be called often. */
  void renew(long nowMs) {
    if (isHeld && nowMs - renewedMs >= RENEW_MS) {
      begin(nowMs);
    }
  }

  void end() {
    if (isHeld) {
      isHeld = false;
      until(0);
    }
  }

  private boolean until(long unixSeconds) {
    return ask("CONFIG", "SET", "keep-expired-until", Long.toString(unixSeconds)).is("OK");
  }

  private Reply ask(String... words) {
    return database.ask(0, List.of(List.of(words))).getFirst();
  }
}
