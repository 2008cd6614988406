package io.vedette.control.state;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the state files whose last write has failed, for the health report. The writer of a file
 * must retry until it succeeds. Thread-safe.
 */
public final class FailedSaves {

  private final Map<Path, String> reasons = new ConcurrentSkipListMap<>();

  FailedSaves() {}

  public static FailedSaves ofMember() {
    return MemberContext.current().service(FailedSaves.class, FailedSaves::new);
  }

  /** Records a failed write, and returns whether it is the first since the last success. */
  public boolean add(Path file, IOException failure) {
    return reasons.put(file, String.valueOf(FileErrors.reason(failure))) == null;
  }

  /** Records a successful write, and returns whether the previous one had failed. */
  public boolean remove(Path file) {
    return reasons.remove(file) != null;
  }

  /** Returns one problem that names all failing files, or an empty list. */
  public List<Problem> problems(String process) {
    String files =
        reasons.entrySet().stream()
            .map(it -> it.getKey() + " (" + it.getValue() + ")")
            .collect(Collectors.joining(", "));
    return files.isEmpty()
        ? List.of()
        : List.of(ProblemCode.SAVE_FAILED.of(process, process + " cannot save " + files));
  }

  /** Returns the reply to a {@link ProblemQuery}: the process's other problems and this one. */
  public String encodeWith(String process, List<Problem> others) {
    return ProblemQuery.encode(Stream.concat(others.stream(), problems(process).stream()).toList());
  }
}
