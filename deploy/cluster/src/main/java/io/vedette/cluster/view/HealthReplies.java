package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.List;
import java.util.Map;

/** Reads the records of a cluster's health from the replies of a sentinel of any release. */
final class HealthReplies {
  private static final Reply TRUE = new Reply.Number(1);

  private HealthReplies() {}

  static List<Problem> problems(Reply reply) {
    return reply.items().stream()
        .map(Reply::fields)
        .map(
            it ->
                ProblemCode.parse(it.get("code").text())
                    .of(it.get("subject").text(), it.get("cause").text(), it.get("remedy").text()))
        .toList();
  }

  /** Reads the problems in a section of {@code SENTINEL TOPOLOGY}. Release 0.7 has no codes. */
  static List<Problem> findings(Map<String, Reply> section) {
    return section.containsKey("findings")
        ? problems(section.get("findings"))
        : texts(section, "problems").stream()
            .map(text -> ProblemCode.UNCLASSIFIED.of(Problem.CLUSTER, text))
            .toList();
  }

  static ZoneView zone(Reply zone) {
    Map<String, Reply> fields = zone.fields();
    return new ZoneView(
        fields.get("name").text(),
        texts(fields, "processes"),
        texts(fields, "shards-at-risk"),
        texts(fields, "shards-without-majority"),
        fields.get("quorum-at-risk").equals(TRUE));
  }

  static GroupView group(Map<String, Reply> topology) {
    if (!topology.containsKey("sentinels")) {
      return GroupView.NONE;
    }
    Map<String, Reply> fields = topology.get("sentinels").fields();
    return new GroupView(
        fields.get("voters").items().stream()
            .map(Reply::fields)
            .map(
                it ->
                    new SentinelGroup.Member(
                        Endpoint.parse(it.get("control").text()), it.get("name").text()))
            .toList(),
        fields.get("has-majority").equals(TRUE),
        findings(fields),
        texts(fields, "warnings"),
        texts(topology.getOrDefault("upgrade", new Reply.Nil()).fields(), "waiting-for"));
  }

  private static List<String> texts(Map<String, Reply> fields, String name) {
    return fields.getOrDefault(name, new Reply.Nil()).items().stream().map(Reply::text).toList();
  }
}
