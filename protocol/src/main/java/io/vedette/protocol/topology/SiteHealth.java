package io.vedette.protocol.topology;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.json.Document;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a {@link SiteStatus} that shows whether the sites can change their roles.
 *
 * @param restorableMs the time up to which a promotion keeps the writes; 0 if unknown
 * @param lastWriteMs the time of the last applied cut that has changed the data; 0 if unknown
 * @param writableTerm the last term in which all masters were seen in the primary's role
 * @param obstacle why a standby cannot take over without harm; empty if it can
 * @param isPrimaryMissing whether a standby finds that no site writes the archive
 * @param isUnconfirmed whether the primary is late to confirm that it sees this standby's files
 * @param isRecorded whether a standby has read that confirmation
 * @param standbys the standbys of a primary that have reported within a day
 * @param silentStandbys the number of recorded standbys that no longer report
 */
public record SiteHealth(
    long restorableMs,
    long lastWriteMs,
    long writableTerm,
    String obstacle,
    boolean isPrimaryMissing,
    boolean isUnconfirmed,
    boolean isRecorded,
    List<Standby> standbys,
    int silentStandbys) {
  public static final String NOT_RECORDED =
      "the primary has not confirmed that it records this standby, so it may accept writes after a promotion";

  public static final SiteHealth UNKNOWN = ofPrimary(0, List.of(), 0);

  /** A standby's lag in its last report, and the age of that report. */
  public record Standby(String id, long lagMs, long reportAgeMs) implements Document {
    public String summary() {
      return String.format(
          Locale.ROOT, "%s, lag %.1f s, reported %d s ago", id, lagMs / 1e3, reportAgeMs / 1000);
    }
  }

  public static SiteHealth ofPrimary(
      long writableTerm, List<Standby> standbys, int silentStandbys) {
    return new SiteHealth(0, 0, writableTerm, "", false, false, false, standbys, silentStandbys);
  }

  /** Reads INFO fields. */
  static SiteHealth parse(Map<String, String> fields) {
    return new SiteHealth(
        Long.parseLong(fields.get("site_restorable_ms")),
        Long.parseLong(fields.get("site_last_write_ms")),
        Long.parseLong(fields.get("site_writable_term")),
        fields.get("site_obstacle"),
        "1".equals(fields.get("site_primary_missing")),
        "1".equals(fields.get("site_unconfirmed")),
        "1".equals(fields.get("site_recorded")),
        Stream.of(fields.get("site_standbys").split(" "))
            .filter(text -> !text.isEmpty())
            .map(text -> text.split("/"))
            .map(parts -> new Standby(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2])))
            .toList(),
        Integer.parseInt(fields.get("site_silent_standbys")));
  }

  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("site_restorable_ms", restorableMs);
    fields.put("site_last_write_ms", lastWriteMs);
    fields.put("site_writable_term", writableTerm);
    fields.put("site_obstacle", obstacle);
    fields.put("site_primary_missing", isPrimaryMissing ? 1 : 0);
    fields.put("site_unconfirmed", isUnconfirmed ? 1 : 0);
    fields.put("site_recorded", isRecorded ? 1 : 0);
    fields.put("site_silent_standbys", silentStandbys);
    fields.put(
        "site_standbys",
        standbys.stream()
            .map(it -> it.id + "/" + it.lagMs + "/" + it.reportAgeMs)
            .collect(Collectors.joining(" ")));
    // Release 0.10 refuses the first placement rules unless this lists every standby.
    fields.put(
        "site_standbys_for_rules",
        standbys.stream().map(Standby::id).collect(Collectors.joining(" ")));
    return fields;
  }

  /** Returns the reasons why the site is not ready. */
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    if (isPrimaryMissing) {
      problems.add(
          ProblemCode.NO_PRIMARY.of(
              Problem.CLUSTER,
              "no primary writes the archive",
              "if it is lost, run 'vedette standby promote'"));
    }
    if (!obstacle.isEmpty()) {
      problems.add(
          ProblemCode.STANDBY_FAILING.of(
              Problem.CLUSTER, "this standby cannot take over: " + obstacle));
    }
    return problems;
  }

  /** Returns the findings that can be harmless. */
  public List<Problem> warnings() {
    return isUnconfirmed
        ? List.of(
            ProblemCode.CONFIGURATION.of(
                Problem.CLUSTER, NOT_RECORDED, "both sites must use the same bucket"))
        : List.of();
  }
}
