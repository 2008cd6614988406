package io.vedette.cli.importer.value;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.value.DumpedKey.Content;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.RdbFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads the values and TTLs of keys from a server. */
public final class KeyReader {
  /** The first byte of a payload with module metadata. Only RESTORE can validate it. */
  private static final byte KEY_METADATA = (byte) 243;

  /**
   * Keys as they were at one position of a master's replication stream.
   *
   * @param replicationId the history to which the offset belongs
   */
  public record AtomicRead(List<DumpedKey> values, String replicationId, long offset) {}

  private final CommandChannel server;
  private final int database;

  /** The types of the keys that need a {@link TypedRead}. */
  private final Map<String, String> undecodable = new HashMap<>();

  private KeyReader(CommandChannel server, int database) {
    this.server = server;
    this.database = database;
  }

  /**
   * Reads keys one after another. Strings come by MGET, which spares the server compressing them.
   */
  public static List<DumpedKey> read(CommandChannel server, int database, List<String> keys) {
    // A Redis Cluster rejects keys of several slots; then all come by DUMP.
    List<Reply> strings = callWithKeys(server, database, "MGET", keys).items();
    Map<String, Reply> known = new HashMap<>();
    for (int i = 0; i < strings.size(); i++) {
      if (strings.get(i) instanceof Reply.Text) {
        known.put(keys.get(i), strings.get(i));
      }
    }
    return new KeyReader(server, database)
        .read(keys, known, commands -> server.ask(database, commands));
  }

  /** Reads keys in one transaction, together with the master's replication offset. */
  public static AtomicRead readAtomically(CommandChannel master, int database, List<String> keys) {
    Map<String, String> replication = new HashMap<>();
    Function<List<List<String>>, List<Reply>> transaction =
        reads -> {
          List<List<String>> commands = new ArrayList<>(reads);
          commands.addFirst(List.of("MULTI"));
          commands.add(List.of("INFO", "replication"));
          commands.add(List.of("EXEC"));
          List<Reply> replies = master.ask(database, commands);
          for (Reply reply : replies) {
            if (reply instanceof Reply.Failure(String message)) {
              throw new ClusterException("the source rejected a read-only transaction: " + message);
            }
          }
          List<Reply> results = replies.getLast().items();
          replication.putAll(results.getLast().infoFields());
          return results;
        };
    List<DumpedKey> values = new KeyReader(master, database).read(keys, Map.of(), transaction);
    return new AtomicRead(
        values,
        replication.get("master_replid"),
        Long.parseLong(replication.getOrDefault("master_repl_offset", "-1")));
  }

  /** Returns the reply to one command with all the keys as its arguments. */
  public static Reply callWithKeys(
      CommandChannel server, int database, String name, List<String> keys) {
    List<String> command = new ArrayList<>(keys);
    command.addFirst(name);
    return server.ask(database, List.of(command)).getFirst();
  }

  /** Reads all keys again until each was read with a command that suits its type. */
  private List<DumpedKey> read(
      List<String> keys,
      Map<String, Reply> strings,
      Function<List<List<String>>, List<Reply>> exchange) {
    while (true) {
      List<List<String>> commands = new ArrayList<>();
      for (String key : keys) {
        if (!strings.containsKey(key)) {
          String type = undecodable.get(key);
          commands.add(type == null ? List.of("DUMP", key) : TypedRead.command(type, key));
          commands.add(List.of("TYPE", key));
        }
        commands.add(List.of("PTTL", key));
      }
      Iterator<Reply> replies = exchange.apply(commands).iterator();
      Map<String, String> typesUsed = Map.copyOf(undecodable);
      List<DumpedKey> values = new ArrayList<>();
      for (String key : keys) {
        Content content =
            strings.containsKey(key)
                ? new DumpedKey.Text(Latin1.bytes(strings.get(key).text()))
                : content(key, typesUsed.get(key), replies.next(), require(key, replies.next()));
        long ttlMs = Long.parseLong(require(key, replies.next()));
        if (content != null) {
          // Below -1, the key has been deleted since its value was read.
          values.add(
              ttlMs < -1
                  ? DumpedKey.missing(key)
                  : new DumpedKey(key, content, DumpedKey.Expiry.ofTtl(ttlMs)));
        }
      }
      if (values.size() == keys.size()) {
        return values;
      }
    }
  }

  /**
   * Returns null if the key must be read again with another command.
   *
   * @param typeUsed the type for which the value was requested; null for DUMP
   */
  private Content content(String key, String typeUsed, Reply value, String type) {
    if (type.equals("none") || value instanceof Reply.Nil) {
      return new DumpedKey.Missing();
    }
    if (typeUsed == null) {
      byte[] payload = Latin1.bytes(require(key, value));
      if (payload[0] == RdbFormat.TYPE_MODULE
          || payload[0] == KEY_METADATA
          || PayloadElements.isDecodable(payload)) {
        return new DumpedKey.Payload(payload);
      }
      undecodable.put(key, type);
      return null;
    }
    if (!typeUsed.equals(type)) {
      undecodable.remove(key);
      return null;
    }
    require(key, value);
    return TypedRead.content(server, database, type, key, value);
  }

  private static String require(String key, Reply reply) {
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException("cannot read key " + Latin1.quoted(key) + ": " + message);
    }
    return reply.text();
  }
}
