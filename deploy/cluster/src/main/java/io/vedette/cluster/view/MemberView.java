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
    releases(reports)
        .forEach(
            (key, release) -> latest.put(key, latest.getOrDefault(key, NONE).withRelease(release)));
    return latest;
  }

  /**
   * Returns the releases of the running processes. A sentinel's report about itself takes
   * precedence, because an older sentinel may still report the release that ran before a restart.
   */
  private static Map<String, String> releases(List<SentinelReport> reports) {
    Map<String, String> releases = new HashMap<>();
    for (SentinelReport report : reports) {
      for (Reply process : report.processes()) {
        Map<String, Reply> fields = process.fields();
        String release = of(fields).release;
        if (!release.isEmpty() && fields.get("alive").equals(new Reply.Number(1))) {
          boolean isOwn = SentinelReport.address(fields).equals(report.from());
          releases.merge(
              key(fields.get("role").text(), fields.get("name").text()),
              release,
              (known, reported) -> isOwn ? reported : known);
        }
      }
    }
    return releases;
  }

  private MemberView withRelease(String version) {
    return new MemberView(version, state, forMs, zone);
  }

  /** Sentinels of earlier releases omit some or all of these fields. */
  private static MemberView of(Map<String, Reply> fields) {
    if (!(fields.get("membership-ms") instanceof Reply.Number(long forMs))) {
      return NONE;
    }
    String zone = fields.containsKey("zone") ? fields.get("zone").text() : "";
    return new MemberView(
        fields.get("release").text(), fields.get("membership").text(), forMs, zone);
  }

  private MemberView newer(MemberView other) {
    return forMs <= other.forMs ? this : other;
  }

  static String key(String role, String name) {
    return role + " " + name;
  }
}
