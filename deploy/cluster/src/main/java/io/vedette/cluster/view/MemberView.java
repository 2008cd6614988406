package io.vedette.cluster.view;

import io.vedette.cluster.client.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster membership state of a process.
 *
 * @param release the release that it runs; empty if it has never been a member
 * @param state {@code joining}, {@code member}, {@code unreachable}, {@code leaving}, {@code left},
 *     {@code missing}, or {@code none}
 * @param forMs how long it has been in that state
 */
public record MemberView(String release, String state, long forMs) {
  static final MemberView NONE = new MemberView("", "none", 0);

  /** Whether it has said that it goes, and is not missed by itself. */
  public boolean hasLeft() {
    return state.equals("left") || state.equals("leaving");
  }

  /** The latest news of each process, by role and name. */
  static Map<String, MemberView> latest(List<SentinelReport> words) {
    Map<String, MemberView> latest = new HashMap<>();
    for (SentinelReport word : words) {
      for (Reply process : word.processes()) {
        Map<String, Reply> fields = process.fields();
        // Sentinels of earlier releases say nothing of it.
        if (fields.get("membership-ms") instanceof Reply.Number(long forMs)
            && !fields.get("membership").is(NONE.state)) {
          latest.merge(
              key(fields.get("role").text(), fields.get("name").text()),
              new MemberView(fields.get("release").text(), fields.get("membership").text(), forMs),
              (one, other) -> one.forMs <= other.forMs ? one : other);
        }
      }
    }
    return latest;
  }

  static String key(String role, String name) {
    return role + " " + name;
  }
}
