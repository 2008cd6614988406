package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.client.Reply;
import io.vedette.cluster.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Discovers and holds the masters from which data is imported. */
final class ImportSource implements AutoCloseable {
  private static final int TIMEOUT_MS = 5_000;

  private final List<SourceServer> masters;

  private ImportSource(List<SourceServer> masters) {
    this.masters = masters;
  }

  /** Finds them. */
  static ImportSource find(SourceUrl url, ClientAccess access) {
    Address first =
        url.masterName().isPresent()
            ? master(url.hosts(), url.masterName().get(), access)
            : url.hosts().getFirst();
    List<SourceServer> masters = new ArrayList<>();
    masters.add(SourceServer.connect(first, access));
    Map<String, String> replication = masters.getFirst().info("replication");
    List<Address> all = masters.getFirst().masters();
    if (all.size() == 1 && "slave".equals(replication.get("role"))) {
      masters.getFirst().close();
      throw new ClusterException(
          first
              + " is a replica; import from its master, "
              + new Address(
                  replication.get("master_host"),
                  Integer.parseInt(replication.get("master_port"))));
    }
    if (all.size() > 1) {
      masters.getFirst().close();
      masters.clear();
      all.forEach(master -> masters.add(SourceServer.connect(master, access)));
    }
    return new ImportSource(masters);
  }

  private static Address master(List<Address> sentinels, String name, ClientAccess access) {
    String reason = "";
    for (Address sentinel : sentinels) {
      // Sentinels seldom have the password that their masters have.
      ClientAccess open = new ClientAccess(List.of(), access.encryption());
      try (RespClient client = RespClient.connect(sentinel, TIMEOUT_MS, open)) {
        List<Reply> master = client.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name).items();
        if (master.size() == 2) {
          return new Address(master.get(0).text(), Integer.parseInt(master.get(1).text()));
        }
        reason = "the sentinel at " + sentinel + " does not monitor a master named '" + name + "'";
      } catch (IOException e) {
        reason = sentinel + ": " + e.getMessage();
      }
    }
    throw new ClusterException(reason);
  }

  List<SourceServer> masters() {
    return masters;
  }

  boolean isAlone() {
    return masters.size() == 1;
  }

  long keys() {
    return masters.stream()
        .flatMap(master -> master.keys().values().stream())
        .mapToLong(Long::longValue)
        .sum();
  }

  /** Databases that have keys. */
  Set<Integer> databases() {
    Set<Integer> databases = new TreeSet<>();
    masters.forEach(master -> databases.addAll(master.keys().keySet()));
    return databases;
  }

  @Override
  public void close() {
    masters.forEach(SourceServer::close);
  }
}
