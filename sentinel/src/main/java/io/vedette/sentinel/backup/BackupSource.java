package io.vedette.sentinel.backup;

import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserReplication;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.schedule.BackupJob;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.control.BackupQueries;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.Topology;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The database as this sentinel last saw it, for the threads of the backup job. Thread-safe. */
final class BackupSource implements BackupJob.Database {
  private static final int TIMEOUT_MS = 2_000;

  /** Users in the nodes' configuration files change only at a restart or {@code ACL LOAD}. */
  private static final long USER_LIST_MAX_AGE_NS = 60_000_000_000L;

  /** The users of a master, and when they were read. */
  private record UserList(Map<String, String> rules, long readNs, SiteState site) {}

  private final ControlTransport wire;
  private final BackupConfig backupSettings;
  private final String authPass;
  private final Set<String> sentinelIds = ConcurrentHashMap.newKeySet();
  private volatile Topology topology = Topology.none();

  /** Null before the first configuration is archived. */
  private volatile UserList userList;

  BackupSource(ControlTransport wire, BackupConfig backupSettings, String authPass) {
    this.wire = wire;
    this.backupSettings = backupSettings;
    this.authPass = authPass;
  }

  /** Keeps the newer topology, because a snapshot of the state can be overtaken. */
  synchronized void setTopology(Topology latest) {
    if (!topology.stamp().supersedes(latest.stamp())) {
      topology = latest;
    }
  }

  Topology topology() {
    return topology;
  }

  void addSentinel(String id) {
    sentinelIds.add(id);
  }

  @Override
  public ClientAccess access() {
    return new ClientAccess(
        ClientAccess.password(wire.loginPassword(authPass)).logins(),
        Tls.ofMember().clientSockets(),
        DatabaseCheck.of(topology));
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

  @Override
  public long term() {
    return topology.site().term();
  }

  @Override
  public long termStartMs() {
    return topology.site().cutMs();
  }

  @Override
  public long databaseId() {
    return topology.databaseId();
  }

  /** Changes at run time come from this sentinel's own replica, so they need no query. */
  @Override
  public Optional<ArchivedConfiguration> configuration() throws IOException {
    UserList listed = userList;
    // A switchover must archive the current users.
    SiteState site = topology.site();
    if (listed == null
        || !listed.site.equals(site)
        || System.nanoTime() - listed.readNs > USER_LIST_MAX_AGE_NS) {
      listed = new UserList(readUsers(), System.nanoTime(), site);
      userList = listed;
    }
    Map<String, String> users = new HashMap<>(listed.rules);
    users.putAll(wire.users().texts());
    users.values().removeIf(UserReplication.DELETED::equals);
    Map<String, String> settings = new HashMap<>(wire.settings().texts());
    settings.putAll(backupSettings.get(List.of("*")));
    return Optional.of(new ArchivedConfiguration(users, settings, wire.settings().tombstones()));
  }

  @Override
  public boolean isReplacedBy(SiteRecord primary) {
    return primary.replaces(topology);
  }

  private Map<String, String> readUsers() throws IOException {
    Address master = masters().values().iterator().next();
    try (RespClient client = RespClient.connect(master, TIMEOUT_MS, access()).withBytes()) {
      Reply users = client.call("ACL", "LIST");
      if (users instanceof Reply.Failure error && !error.is(ErrorCode.NOPERM)) {
        throw new IOException(master + ": " + error.message());
      }
      return users.items().stream()
          .map(user -> user.text().split(" ", 3))
          .collect(Collectors.toMap(words -> words[1], words -> words[2]));
    }
  }

  /** Gives a standby the primary's users and settings. It never removes the standby's password. */
  void adopt(ArchivedConfiguration primary) {
    publishDifferences(primary.settings(), wire.settings());
    primary
        .removedSettings()
        .forEach((name, fallback) -> {
          if (wire.settings().texts().containsKey(name)) {
            wire.settings().remove(name, fallback);
          }
        });
    Map<String, String> users = new HashMap<>();
    wire.users().texts().keySet().forEach(name -> users.put(name, UserReplication.DELETED));
    users.putAll(primary.users());
    String defaultRules = users.getOrDefault(User.DEFAULT, UserReplication.DELETED);
    if (defaultRules.equals(UserReplication.DELETED)
        || defaultRules.matches(ArchivedConfiguration.OPEN_RULES)) {
      users.remove(User.DEFAULT);
    }
    publishDifferences(users, wire.users());
  }

  private static void publishDifferences(Map<String, String> wanted, SettingsReplication target) {
    Map<String, String> current = target.texts();
    wanted.forEach((name, text) -> {
      if (!text.equals(current.get(name))) {
        target.publish(name, text);
      }
    });
  }
}
