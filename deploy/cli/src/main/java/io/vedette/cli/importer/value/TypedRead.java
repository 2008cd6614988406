package io.vedette.cli.importer.value;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.stream.StreamVisitor.Id;
import io.vedette.protocol.resp.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** Reads a value with the commands of its type, for values whose DUMP format is unknown. */
final class TypedRead {
  private static final int FIELDS_PER_COMMAND = 1_000;

  private TypedRead() {}

  /**
   * Returns the command that reads the whole value.
   *
   * @param type the reply to TYPE
   */
  static List<String> command(String type, String key) {
    return switch (type) {
      case "string" -> List.of("GET", key);
      case "list" -> List.of("LRANGE", key, "0", "-1");
      case "set" -> List.of("SMEMBERS", key);
      case "zset" -> List.of("ZRANGE", key, "0", "-1", "WITHSCORES");
      case "hash" -> List.of("HGETALL", key);
      case "stream" -> List.of("XINFO", "STREAM", key, "FULL", "COUNT", "0");
      default ->
          throw new ClusterException(
              "key "
                  + Latin1.quoted(key)
                  + " has the type '"
                  + type
                  + "', which is not supported; delete or convert it on the source");
    };
  }

  /** Converts the reply to a {@link #command}. The server is asked for the TTLs of hash fields. */
  static DumpedKey.Content content(
      CommandChannel server, int database, String type, String key, Reply reply) {
    List<List<String>> commands = new ArrayList<>();
    ValueCommands out = new ValueCommands(key, commands::add);
    switch (type) {
      case "string" -> out.string(reply.text());
      case "list" -> reply.items().forEach(element -> out.listElement(element.text()));
      case "set" -> reply.items().forEach(member -> out.setMember(member.text()));
      case "zset" ->
          reply
              .fields()
              .forEach((member, score) ->
                  out.sortedSetMember(
                      member, Double.parseDouble(score.text().replace("inf", "Infinity"))));
      case "hash" -> hash(server, database, reply.fields(), out);
      default -> stream(reply.fields(), new StreamRebuild(out));
    }
    return new DumpedKey.Elements(commands);
  }

  private static void hash(
      CommandChannel server, int database, Map<String, Reply> hash, ValueCommands out) {
    for (List<String> fields :
        hash.keySet().stream().gather(Gatherers.windowFixed(FIELDS_PER_COMMAND)).toList()) {
      List<String> command =
          new ArrayList<>(
              List.of("HPEXPIRETIME", out.key(), "FIELDS", Integer.toString(fields.size())));
      command.addAll(fields);
      Reply reply = server.ask(database, List.of(command)).getFirst();
      // A server that does not know the command has no expiring fields.
      if (reply instanceof Reply.Failure failure && failure.is(ErrorCode.NOPERM)) {
        throw new ClusterException("HPEXPIRETIME: " + failure.message());
      }
      for (int i = 0; i < fields.size(); i++) {
        long expireAtMs = reply.items().isEmpty() ? -1 : number(reply.items().get(i));
        out.hashField(fields.get(i), hash.get(fields.get(i)).text(), expireAtMs);
      }
    }
  }

  private static void stream(Map<String, Reply> stream, StreamRebuild out) {
    for (Reply item : stream.get("groups").items()) {
      Map<String, Reply> fields = item.fields();
      StreamRebuild.Group group =
          out.addGroup(
              fields.get("name").text(),
              id(fields.get("last-delivered-id")),
              number(fields.get("entries-read")));
      for (Reply consumer : fields.get("consumers").items()) {
        String name = consumer.fields().get("name").text();
        group.addConsumer(name);
        for (Reply owned : consumer.fields().get("pending").items()) {
          group.assign(id(owned.items().getFirst()), name);
        }
      }
      for (Reply entry : fields.get("pending").items()) {
        List<Reply> pending = entry.items();
        group.addPending(id(pending.get(0)), number(pending.get(2)), number(pending.get(3)));
      }
    }
    for (Reply entry : stream.get("entries").items()) {
      out.addEntry(
          id(entry.items().get(0)),
          entry.items().get(1).items().stream().map(Reply::text).toList());
    }
    out.finish(
        id(stream.get("last-generated-id")),
        number(stream.getOrDefault("entries-added", stream.get("length"))),
        id(stream.getOrDefault("max-deleted-entry-id", new Reply.Text("0-0"))));
  }

  private static Id id(Reply reply) {
    return StreamRebuild.parseId(reply.text());
  }

  private static long number(Reply reply) {
    return reply instanceof Reply.Number(long value) ? value : -1;
  }
}
