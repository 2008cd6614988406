package io.vedette.protocol.health;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The control query that asks a process for the problems that its heartbeats do not show. The reply
 * has one line of tab-separated fields per problem.
 */
public final class ProblemQuery {
  public static final String SUBJECT = "problems";

  private static final int FIELDS = 4;

  private ProblemQuery() {}

  public static String encode(List<Problem> problems) {
    return problems.stream().map(ProblemQuery::line).collect(Collectors.joining("\n"));
  }

  private static String line(Problem problem) {
    return Stream.of(problem.code().text(), problem.subject(), problem.cause(), problem.remedy())
        .map(field -> field.replaceAll("\\p{Cntrl}", " "))
        .collect(Collectors.joining("\t"));
  }

  public static List<Problem> decode(String reply) {
    return reply
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields.length >= FIELDS)
        .map(fields -> ProblemCode.parse(fields[0]).of(fields[1], fields[2], fields[3]))
        .toList();
  }
}
