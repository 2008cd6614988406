package io.vedette.sentinel.api;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.List;

/** Builds the reply to SENTINEL PROBLEMS, a Vedette extension: one map per problem. */
public final class ProblemsReply {
  private ProblemsReply() {}

  public static void write(List<Problem> problems, ReplyBuffer out) {
    ViewReply.states(problems.stream().map(Problem::fields).toList(), out);
  }
}
