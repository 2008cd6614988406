package io.vedette.control.wire;

import io.vedette.control.state.LwwStore;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sentinels that a process talks to. The configuration names the first contacts, and the
 * topology names the voters. A process with a data directory remembers the voters until its
 * configuration names other contacts. Thread-safe.
 */
public final class SentinelDirectory {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private final List<Endpoint> contacts;
  private final LwwStore store;
  private volatile List<Endpoint> voters;
  private volatile TopologyVersion followedVersion = TopologyVersion.NONE;
  private TopologyStamp stamp = Topology.none().stamp();

  /** Creates a directory that remembers nothing across restarts. */
  public SentinelDirectory(List<Endpoint> contacts) {
    this(contacts, LwwStore.NONE);
  }

  /** Reads the store, and blocks while doing so. */
  public SentinelDirectory(List<Endpoint> contacts, LwwStore store) {
    this.contacts = List.copyOf(contacts);
    this.store = store;
    this.voters = this.contacts;
    List<String> lines = store.load();
    if (lines.size() == 3 && lines.getFirst().equals(text(contacts))) {
      try {
        long[] numbers = Stream.of(lines.get(2).split(" ")).mapToLong(Long::parseLong).toArray();
        stamp = new TopologyStamp(numbers[0], new TopologyVersion(numbers[1], numbers[2]));
        voters = Stream.of(lines.get(1).split(" ")).map(Endpoint::parse).toList();
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        LOG.warn("Ignoring the damaged list of voting sentinels in the data directory: {}", lines);
      }
    }
  }

  /** Returns the voters, in the same order in every process. */
  public List<Endpoint> voters() {
    return voters;
  }

  /** Returns the voters' addresses, separated by spaces. */
  public String votersText() {
    return text(voters);
  }

  /**
   * Returns the other sentinels that this process reports to: the voters, and also the contacts
   * while no majority of the voters is connected, because the voters may have changed.
   */
  public List<Endpoint> recipients(Endpoint self, Set<Endpoint> connected) {
    List<Endpoint> known = voters;
    long reached = known.stream().filter(it -> it.equals(self) || connected.contains(it)).count();
    return Stream.concat(
            known.stream(), 2 * reached > known.size() ? Stream.empty() : contacts.stream())
        .filter(sentinel -> !sentinel.equals(self))
        .distinct()
        .toList();
  }

  /** Takes the voters from a committed topology, unless it is older than the remembered ones. */
  public synchronized void follow(Topology topology) {
    followedVersion = topology.version();
    List<Endpoint> named = topology.sentinels().voters();
    if (named.isEmpty() || named.equals(voters) || stamp.supersedes(topology.stamp())) {
      return;
    }
    voters = named;
    stamp = topology.stamp();
    TopologyVersion version = topology.version();
    store.save(
        List.of(
            text(contacts),
            text(named),
            stamp.databaseId() + " " + version.epoch() + " " + version.revision()));
  }

  /** Returns the version of the last topology that this process has received. */
  public TopologyVersion followedVersion() {
    return followedVersion;
  }

  /** Returns whether this process would find no voter after a restart. */
  public boolean isLostAtRestart() {
    return store == LwwStore.NONE && Collections.disjoint(contacts, voters);
  }

  private static String text(List<Endpoint> sentinels) {
    return sentinels.stream().map(Endpoint::toString).collect(Collectors.joining(" "));
  }
}
