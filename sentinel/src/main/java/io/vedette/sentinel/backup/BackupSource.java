package io.vedette.sentinel.backup;

import io.vedette.backup.schedule.BackupJob;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.control.BackupQueries;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.transport.tls.Tls;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The database as this sentinel last saw it, for the threads of the backup job. Thread-safe. */
final class BackupSource implements BackupJob.Database {
  private final ControlTransport wire;
  private final String authPass;
  private final Set<String> sentinelIds = ConcurrentHashMap.newKeySet();
  private volatile Topology topology = Topology.none();

  BackupSource(ControlTransport wire, String authPass) {
    this.wire = wire;
    this.authPass = authPass;
  }

  void setTopology(Topology latest) {
    topology = latest;
  }

  void addSentinel(String id) {
    sentinelIds.add(id);
  }

  @Override
  public ClientAccess access() {
    return new ClientAccess(
        ClientAccess.password(wire.loginPassword(authPass)).logins(),
        Tls.ofProcess().clientSockets());
  }

  @Override
  public Map<String, Address> masters() {
    Map<String, Address> masters = new TreeMap<>();
    for (Shard shard : topology.shards()) {
      Endpoint master = shard.masterCopy().endpoint();
      masters.put(shard.name(), new Address(master.host(), master.port()));
    }
    return masters;
  }

  @Override
  public Map<String, String> settings() {
    return BackupQueries.withoutSettings(wire.settings().texts());
  }

  @Override
  public Set<String> sentinelIds() {
    return Set.copyOf(sentinelIds);
  }
}
