package io.vedette.cli.importer;

import io.vedette.cli.client.DatabaseClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.client.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A client connection to one source master. */
final class SourceServer implements AutoCloseable {
  /** More replicas than there can be: a master that needs them takes no writes. */
  private static final String NEVER_ENOUGH = "1000000";

  private final Address address;
  private final ClientAccess access;
  private final DatabaseClient database;

  private SourceServer(Address address, ClientAccess access, DatabaseClient database) {
    this.address = address;
    this.access = access;
    this.database = database;
  }

  static SourceServer connect(Address address, ClientAccess access) {
    return new SourceServer(address, access, DatabaseClient.connect(address, access));
  }

  Address address() {
    return address;
  }

  ClientAccess access() {
    return access;
  }

  DatabaseClient database() {
    return database;
  }

  Reply ask(String... words) {
    return database.ask(0, List.of(List.of(words))).getFirst();
  }

  private Reply require(String... words) {
    Reply reply = ask(words);
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException(address + " rejected " + String.join(" ", words) + ": " + message);
    }
    return reply;
  }

  /** The fields of a section of INFO. */
  Map<String, String> info(String section) {
    return fields(require("INFO", section).text());
  }

  static Map<String, String> fields(String info) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String line : info.split("\r?\n")) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return fields;
  }

  /** How many keys each database has that has any. */
  Map<Integer, Long> keys() {
    return keys(info("keyspace"));
  }

  static Map<Integer, Long> keys(Map<String, String> keyspace) {
    Map<Integer, Long> keys = new LinkedHashMap<>();
    keyspace.forEach(
        (name, text) -> {
          if (name.matches("db\\d+") && text.startsWith("keys=")) {
            String count = text.substring("keys=".length()).split(",", 2)[0];
            keys.put(Integer.parseInt(name.substring(2)), Long.parseLong(count));
          }
        });
    return keys;
  }

  /** The masters of the Redis Cluster that it belongs to; itself alone if it belongs to none. */
  List<Address> masters() {
    if (!"1".equals(info("cluster").get("cluster_enabled"))) {
      return List.of(address);
    }
    List<Address> masters = new ArrayList<>();
    for (Reply range : require("CLUSTER", "SLOTS").items()) {
      List<Reply> master = range.items().get(2).items();
      String host = master.get(0).text().isEmpty() ? address.host() : master.get(0).text();
      Address at = new Address(host, Integer.parseInt(master.get(1).text()));
      if (!masters.contains(at)) {
        masters.add(at);
      }
    }
    return masters;
  }

  /** Where its replication stream ends. */
  long offset() {
    return Long.parseLong(info("replication").getOrDefault("master_repl_offset", "0"));
  }

  /** Has clients that write wait for so long at most. */
  void pauseWrites(int ms) {
    require("CLIENT", "PAUSE", Integer.toString(ms), "WRITE");
  }

  /** Lets them go on. */
  void resumeWrites() {
    require("CLIENT", "UNPAUSE");
  }

  /** Makes the source reject writes until {@code min-replicas-to-write} is reset. */
  void refuseWrites() {
    require("CONFIG", "SET", "min-replicas-to-write", NEVER_ENOUGH);
  }

  @Override
  public void close() {
    database.close();
  }
}
