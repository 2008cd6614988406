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

  /** Returns whether the process has announced its shutdown. */
  public boolean hasLeft() {
    return state.equals("left") || state.equals("leaving");
  }

  /** Returns the most recent state of each process, by role and name. */
  static Map<String, MemberView> latest(List<SentinelReport> reports) {
    Map<String, MemberView> latest = new HashMap<>();
    for (SentinelReport report : reports) {
      for (Reply process : report.processes()) {
        Map<String, Reply> fields = process.fields();
        if (!fields.get("membership").is(NONE.state)) {
          long forMs = Long.parseLong(fields.get("membership-ms").text());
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
