package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.RecoveryView.BlockedShard;
import io.vedette.protocol.health.RecoveryView.Holding;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.List;
import java.util.Map;

/** Reads the records of a cluster's health from the replies of a sentinel. */
final class HealthReplies {
  private static final Reply TRUE = new Reply.Number(1);

  private HealthReplies() {}

  static List<Problem> problems(Reply reply) {
    return reply.items().stream()
        .map(Reply::fields)
        .map(it ->
            ProblemCode.parse(it.get("code").text())
                .of(it.get("subject").text(), it.get("cause").text(), it.get("remedy").text()))
        .toList();
  }

  static ZoneView zone(Reply zone) {
    Map<String, Reply> fields = zone.fields();
    return new ZoneView(
        fields.get("name").text(),
        texts(fields, "processes"),
        texts(fields, "shards-at-risk"),
        texts(fields, "shards-without-majority"),
        fields.get("quorum-at-risk").equals(TRUE),
        TRUE.equals(fields.get("serves-without-sentinels")));
  }

  static GroupView group(Map<String, Reply> topology) {
    Map<String, Reply> fields = topology.get("sentinels").fields();
    return new GroupView(
        fields.get("voters").items().stream()
            .map(Reply::fields)
            .map(it ->
                new SentinelGroup.Member(
                    Endpoint.parse(it.get("control").text()), it.get("name").text()))
            .toList(),
        fields.get("has-majority").equals(TRUE),
        problems(fields.get("findings")),
        texts(fields, "warnings"),
        texts(topology.get("upgrade").fields(), "waiting-for"));
  }

  /** Reads the field {@code recovery} of {@code SENTINEL TOPOLOGY}. */
  static RecoveryView recovery(Reply reply) {
    Map<String, Reply> fields = reply.fields();
    return new RecoveryView(
        problems(fields.get("findings")),
        texts(fields, "data-losses"),
        fields.get("blocked").items().stream().map(it -> blockedShard(it.fields())).toList(),
        fields.get("offered-topology").text(),
        texts(fields, "silent-nodes"));
  }

  private static BlockedShard blockedShard(Map<String, Reply> fields) {
    return new BlockedShard(
        fields.get("name").text(),
        number(fields, "has-master") == 1,
        fields.get("cut-off-master").text(),
        fields.get("copies").items().stream().map(it -> holding(it.fields())).toList());
  }

  private static Holding holding(Map<String, Reply> fields) {
    return new Holding(
        fields.get("node").text(),
        fields.get("state").text(),
        number(fields, "voter") == 1,
        number(fields, "data-epoch"),
        number(fields, "offset"),
        number(fields, "lost-bytes"));
  }

  private static long number(Map<String, Reply> fields, String name) {
    return Long.parseLong(fields.get(name).text());
  }

  private static List<String> texts(Map<String, Reply> fields, String name) {
    return fields.getOrDefault(name, new Reply.Nil()).items().stream().map(Reply::text).toList();
  }
}
