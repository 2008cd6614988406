package io.vedette.cli.command;

import io.vedette.backup.cut.SourceCluster;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.SentinelCaller;
import io.vedette.protocol.topology.DatabaseCheck;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Asks a cluster's sentinels for what a backup needs to know. */
final class SentinelSource implements SourceCluster {
  private final ClientAccess access;
  private final SentinelCaller sentinels;
  private final DatabaseCheck database;

  SentinelSource(ClusterInventory inventory) throws IOException {
    this.access = inventory.access();
    this.sentinels = new SentinelCaller(inventory.sentinels(), access);
    Reply id = ask("SENTINEL", "TOPOLOGY").fields().get("checked-database-id");
    this.database = id == null ? DatabaseCheck.NONE : new DatabaseCheck(Long.parseLong(id.text()));
  }

  @Override
  public ClientAccess access() {
    return new ClientAccess(access.logins(), access.encryption(), database);
  }

  @Override
  public Map<String, Address> masters() throws IOException {
    Reply reply = ask("SENTINEL", "MASTERS");
    if (reply instanceof Reply.Failure error) {
      throw new IOException(error.message());
    }
    Map<String, Address> masters = new TreeMap<>();
    for (Reply master : reply.items()) {
      Map<String, Reply> fields = master.fields();
      int port = Integer.parseInt(fields.get("port").text());
      masters.put(fields.get("name").text(), new Address(fields.get("ip").text(), port));
    }
    // The database's own entry is a proxy, whose address only clients may be able to reach.
    masters.keySet().removeIf(name -> !name.matches("shard-\\d+"));
    return masters;
  }

  /** Returns the database-wide settings; none, with a warning, if the sentinel refuses. */
  Map<String, String> settings() throws IOException {
    Reply reply = ask("SENTINEL", "SETTINGS");
    if (reply instanceof Reply.Failure error) {
      System.err.println("warning: the backup contains no settings: " + error.message());
    }
    Map<String, String> settings = new TreeMap<>();
    reply.fields().forEach((name, value) -> settings.put(name, value.text()));
    return settings;
  }

  /** Asks the sentinels in turn, because one that is cut off keeps an old topology. */
  private Reply ask(String... command) throws IOException {
    Reply reply = sentinels.callInTurn(command);
    sentinels.rotate();
    return reply;
  }
}
