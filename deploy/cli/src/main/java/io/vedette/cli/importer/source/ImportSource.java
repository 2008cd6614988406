package io.vedette.cli.importer.source;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Discovers and holds the masters from which data is imported. */
public record ImportSource(List<SourceMaster> masters) implements AutoCloseable {
  private static final int SENTINEL_TIMEOUT_MS = 5_000;

  /** A replica in INFO. Tools that replicate, such as an import, have port 0. */
  private static final Pattern REPLICA = Pattern.compile("ip=([^,]+),port=([1-9]\\d*),");

  /**
   * @param sentinelLogin the credentials for the sentinels, if they differ from the master's
   */
  public static ImportSource find(
      SourceUrl url, ClientAccess access, Optional<Login> sentinelLogin, Consumer<String> log) {
    Address address =
        url.masterName().isPresent()
            ? querySentinels(url.hosts(), url.masterName().get(), access, sentinelLogin)
            : url.hosts().getFirst();
    Function<Address, ReconnectingClient> connect =
        master -> ReconnectingClient.connect(new ImportEndpoint("source", master, access, log));
    Map<Address, BitSet> slots;
    try (ReconnectingClient first = connect.apply(address)) {
      slots = clusterSlots(first);
      Map<String, String> replication = first.info("replication");
      if (slots.isEmpty() && "slave".equals(replication.get("role"))) {
        throw new ClusterException(
            address
                + " is a replica; import from its master, "
                + new Address(
                    replication.get("master_host"),
                    Integer.parseInt(replication.get("master_port"))));
      }
    }
    return new ImportSource(
        (slots.isEmpty() ? Stream.of(address) : slots.keySet().stream())
            .map(master ->
                new SourceMaster(connect.apply(master), slots.get(master), slots.size() <= 1))
            .toList());
  }

  /** Returns the slots of each master; nothing if the server is not part of a Redis Cluster. */
  private static Map<Address, BitSet> clusterSlots(ReconnectingClient server) {
    Map<Address, BitSet> slots = new LinkedHashMap<>();
    if ("1".equals(server.info("cluster").get("cluster_enabled"))) {
      for (Reply reply : server.require("CLUSTER", "SLOTS").items()) {
        List<Reply> range = reply.items();
        List<Reply> master = range.get(2).items();
        String host = master.get(0).text();
        Address address =
            new Address(
                host.isEmpty() ? server.endpoint().address().host() : host, number(master.get(1)));
        slots
            .computeIfAbsent(address, _ -> new BitSet())
            .set(number(range.get(0)), number(range.get(1)) + 1);
      }
    }
    return slots;
  }

  private static Address querySentinels(
      List<Address> sentinels, String name, ClientAccess masterAccess, Optional<Login> login) {
    List<String> failures = new ArrayList<>();
    for (Address sentinel : sentinels) {
      try {
        Reply reply =
            querySentinel(
                sentinel,
                name,
                new ClientAccess(login.stream().toList(), masterAccess.encryption()));
        if (login.isEmpty() && isDenied(reply) && !masterAccess.logins().isEmpty()) {
          reply = querySentinel(sentinel, name, masterAccess);
        }
        if (reply.items().size() == 2) {
          return new Address(reply.items().get(0).text(), number(reply.items().get(1)));
        }
        failures.add(
            reply instanceof Reply.Failure(String message)
                ? sentinel + ": " + message
                : "the sentinel at "
                    + sentinel
                    + " does not monitor a master named '"
                    + name
                    + "'");
      } catch (IOException e) {
        failures.add(sentinel + ": " + e.getMessage());
      }
    }
    String message = String.join("; ", failures);
    boolean isLoginProblem = Stream.of("NOAUTH", "NOPERM", "WRONGPASS").anyMatch(message::contains);
    throw new ClusterException(message + (isLoginProblem ? " (check --sentinel-auth)" : ""));
  }

  private static Reply querySentinel(Address sentinel, String name, ClientAccess access)
      throws IOException {
    try (RespClient client = RespClient.connect(sentinel, SENTINEL_TIMEOUT_MS, access)) {
      return client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
    }
  }

  private static boolean isDenied(Reply reply) {
    return reply instanceof Reply.Failure failure
        && Set.of("NOAUTH", "NOPERM").contains(failure.code());
  }

  private static int number(Reply reply) {
    return Integer.parseInt(reply.text());
  }

  /** Returns the replicas that are connected to the masters. */
  public List<Address> replicas() {
    return masters.stream()
        .flatMap(master -> master.client().info("replication").values().stream())
        .map(REPLICA::matcher)
        .filter(Matcher::lookingAt)
        .map(match -> new Address(match.group(1), Integer.parseInt(match.group(2))))
        .toList();
  }

  public long keyCount() {
    return masters.stream().mapToLong(master -> master.client().keyCount()).sum();
  }

  /** Returns the databases that have keys. */
  public SortedSet<Integer> databases() {
    SortedSet<Integer> databases = new TreeSet<>();
    masters.forEach(master -> databases.addAll(master.client().keyCounts().keySet()));
    return databases;
  }

  @Override
  public void close() {
    masters.forEach(SourceMaster::close);
  }
}
