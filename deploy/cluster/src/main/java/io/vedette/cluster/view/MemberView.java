package io.vedette.cluster.view;

import io.vedette.client.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster membership state of a process.
 *
 * @param release the release that it runs; empty if no sentinel knows it
 * @param state {@code joining}, {@code member}, {@code unreachable}, {@code leaving}, {@code left},
 *     {@code missing}, or {@code none}
 * @param forMs how long it has been in that state
 * @param zone its {@code availability-zone}; empty if not set
 */
public record MemberView(String release, String state, long forMs, String zone) {
  static final MemberView NONE = new MemberView("", "none", 0, "");

  /** Returns whether the process has announced its shutdown. */
  public boolean hasLeft() {
    return state.equals("left") || state.equals("leaving");
  }

  /** Returns the most recent state of each process that any sentinel reports, by role and name. */
  static Map<String, MemberView> latest(List<SentinelReport> reports) {
    Map<String, MemberView> latest = new HashMap<>();
    for (SentinelReport report : reports) {
      Map<String, MemberView> views = new HashMap<>();
      for (Reply member : report.members()) {
        Map<String, Reply> fields = member.fields();
        for (Reply role : fields.get("roles").items()) {
          views.merge(key(role.text(), fields.get("name").text()), of(fields), MemberView::newer);
        }
      }
      // A restarted process replaces the former member of the same name.
      for (Reply process : report.processes()) {
        Map<String, Reply> fields = process.fields();
        views.put(key(fields.get("role").text(), fields.get("name").text()), of(fields));
      }
      views.values().removeIf(view -> view.state.equals(NONE.state));
      views.forEach((key, view) -> latest.merge(key, view, MemberView::newer));
    }
    // Heartbeats carry the release, and arrive long before a restarted process joins the
    // membership.
    for (SentinelReport report : reports) {
      for (Reply process : report.processes()) {
        Map<String, Reply> fields = process.fields();
        if (fields.get("alive").equals(new Reply.Number(1))) {
          latest.merge(
              key(fields.get("role").text(), fields.get("name").text()),
              of(fields),
              (known, heard) ->
                  new MemberView(heard.release, known.state, known.forMs, known.zone));
        }
      }
    }
    return latest;
  }

  private static MemberView of(Map<String, Reply> fields) {
    return fields.get("membership-ms") instanceof Reply.Number(long forMs)
        ? new MemberView(
            fields.get("release").text(),
            fields.get("membership").text(),
            forMs,
            fields.getOrDefault("zone", new Reply.Nil()).text())
        : NONE;
  }

  private MemberView newer(MemberView other) {
    return forMs <= other.forMs ? this : other;
  }

  static String key(String role, String name) {
    return role + " " + name;
  }
}
