package io.vedette.control.wire;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.DownVote;
import io.vedette.control.message.HealthCheck;
import java.util.List;

/**
 * Sends a long list of down copies only once for consecutive health checks on one connection. Every
 * check carries that list, so the size of a round would otherwise grow with the square of the
 * number of shards. Each end of a connection has its own instance.
 */
final class DownListDeduplication {
  /**
   * The minimum length of a list that is deduplicated. Shorter lists are cheap enough to send every
   * time.
   */
  private static final int MIN_VOTES = 16;

  /** The placeholder that is sent when the list equals the previous one. */
  private static final List<DownVote> UNCHANGED = List.of(new DownVote("", "", 0, false));

  private List<DownVote> previous = List.of();

  /** Returns the message to send in place of this one. The caller must not drop it. */
  ControlMessage shorten(ControlMessage message) {
    if (message instanceof HealthCheck check) {
      if (previous.size() >= MIN_VOTES && previous.equals(check.down())) {
        return check.with(UNCHANGED);
      }
      previous = check.down();
    }
    return message;
  }

  /** Returns the original of a received message. */
  ControlMessage restore(ControlMessage message) {
    if (message instanceof HealthCheck check) {
      if (check.down().equals(UNCHANGED)) {
        return check.with(previous);
      }
      previous = check.down();
    }
    return message;
  }
}
