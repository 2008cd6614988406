package io.vedette.protocol.health;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fault or risk in a cluster, as {@code status}, the dashboard and the metrics show it.
 *
 * @param subject the name of the affected shard, process or zone, or {@link #CLUSTER}
 * @param cause what is wrong; it makes sense without the subject
 */
public record Problem(ProblemCode code, String subject, String cause, String remedy) {
  public static final String CLUSTER = "cluster";

  /** Lists causes before their effects, without duplicates. */
  public static List<Problem> ordered(List<Problem> problems) {
    return problems.stream().distinct().sorted(Comparator.comparing(Problem::code)).toList();
  }

  /** Returns the {@link #sentence} of each problem. */
  public static List<String> sentences(List<Problem> problems) {
    return problems.stream().map(Problem::sentence).toList();
  }

  /**
   * Returns the kind of problem that has caused this one; its own if none in the {@link #ordered}
   * list has.
   */
  public ProblemCode rootCause(List<Problem> all) {
    return all.stream()
        .filter(it -> it.code.causes(code))
        .findFirst()
        .map(it -> it.rootCause(all))
        .orElse(code);
  }

  public Severity severity() {
    return code.severity();
  }

  /** Returns the cause, followed by the remedy if that is specific to this case. */
  public String sentence() {
    return remedy.equals(code.usualRemedy()) ? cause : cause + "; " + remedy;
  }

  /** Returns whether both have the same code and subject, however they are worded. */
  public boolean isSameAs(Problem other) {
    return code == other.code && subject.equals(other.subject);
  }

  /**
   * Returns whether this problem makes the other one redundant, such as by giving the true reason
   * for a silence.
   */
  public boolean explains(Problem other) {
    return subject.equals(other.subject)
        && switch (code) {
          case PROCESS_REFUSED -> other.code == ProblemCode.PROCESS_DOWN;
          case DISK_FAILED -> other.code == ProblemCode.DISK_SPACE_LOW;
          case SCRIPT_BUSY, SCRIPT_TIMEOUT -> other.code == ProblemCode.MASTER_CUT_OFF;
          default -> false;
        };
  }

  /** Returns the fields of the JSON and RESP forms. */
  public Map<String, String> fields() {
    Map<String, String> json = new LinkedHashMap<>();
    json.put("code", code.text());
    json.put("severity", severity().text());
    json.put("subject", subject);
    json.put("cause", cause);
    json.put("remedy", remedy);
    return json;
  }
}
