package io.vedette.protocol.health;

import io.vedette.runtime.json.Document;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fault or risk in a cluster, as {@code status}, the dashboard and the metrics show it.
 *
 * @param subject the name of the affected shard, process or zone, or {@link #CLUSTER}
 * @param cause what is wrong; it makes sense without the subject
 * @param causedBy the problem in the same list of which this one is an effect; see {@link
 *     ProblemCauses}
 */
public record Problem(
    ProblemCode code, String subject, String cause, String remedy, Optional<Key> causedBy)
    implements Document {
  public static final String CLUSTER = "cluster";

  /** Identifies a problem, however it is worded. */
  public record Key(ProblemCode code, String subject) implements Document {}

  /** Lists causes before their effects, without duplicates. */
  public static List<Problem> ordered(List<Problem> problems) {
    return problems.stream().distinct().sorted(Comparator.comparing(Problem::code)).toList();
  }

  /** Returns the {@link #sentence} of each problem. */
  public static List<String> sentences(List<Problem> problems) {
    return problems.stream().map(Problem::sentence).toList();
  }

  public Key key() {
    return new Key(code, subject);
  }

  /** Follows {@link #causedBy} through the list, and returns the problem that has no cause. */
  public Problem rootCause(List<Problem> all) {
    return causedBy
        .flatMap(key -> all.stream().filter(it -> it.key().equals(key)).findFirst())
        .map(it -> it.rootCause(all))
        .orElse(this);
  }

  public Severity severity() {
    return code.severity();
  }

  /** Returns the cause, followed by the remedy if that is specific to this case. */
  public String sentence() {
    return remedy.equals(code.usualRemedy()) ? cause : cause + "; " + remedy;
  }

  public boolean isSameAs(Problem other) {
    return key().equals(other.key());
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
          case WRITES_REFUSED -> other.code == ProblemCode.PROBE_FAILED;
          default -> false;
        };
  }

  /** Adds the severity. It is no component, because the code determines it. */
  @Override
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("code", code.text());
    fields.put("severity", severity().text());
    fields.putAll(Document.super.fields());
    return fields;
  }
}
