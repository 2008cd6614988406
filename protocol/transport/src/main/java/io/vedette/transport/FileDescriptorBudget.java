package io.vedette.transport;

import io.netty.channel.Channel;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Keeps client connections from using up the file descriptors of a process. Thread-safe.
 *
 * <p>Lowering {@code maxclients} is not enough: it applies to each copy and proxy of a node
 * separately, and a TLS client above it needs a handshake to receive its error. So the budget also
 * counts the data plane's sockets across all ports. It sets two equal reserves aside. One is for
 * files, event loops, the control plane and HTTP. The other is for sockets beyond {@code
 * maxclients}.
 */
public final class FileDescriptorBudget {
  private static final int MIN_RESERVE = 128;
  private static final int MAX_RESERVE = 1024;

  /** Covers a listening socket and the data files of the copy behind it. */
  private static final int DESCRIPTORS_PER_LISTENER = 6;

  private static final FileDescriptorBudget OF_PROCESS =
      new FileDescriptorBudget(OpenFiles.ofProcess());

  /** The peers that connect to a port. */
  public enum Peers {
    /** Only applications, as on a proxy's port. They leave room for the cluster's connections. */
    CLIENTS,
    /** Also replicas, proxies or sentinels. */
    CLIENTS_AND_CLUSTER
  }

  private final long limit;
  private final long available;
  private final long reserve;
  private final AtomicLong used = new AtomicLong();

  FileDescriptorBudget(OpenFiles atStart) {
    limit = atStart.limit();
    available = limit - atStart.count();
    reserve = Math.min(Math.clamp(limit / 16, MIN_RESERVE, MAX_RESERVE), available / 4);
  }

  public static FileDescriptorBudget ofProcess() {
    return OF_PROCESS;
  }

  /** Lowers {@code maxclients} to what fits, and makes CONFIG SET reject a higher value. */
  public void constrain(ConfigSet config, Directive<Integer> maxClients) {
    int ceiling = Math.clamp(available - 2 * reserve, 1, Integer.MAX_VALUE);
    if (config.get(maxClients) > ceiling) {
      LoggerFactory.getLogger("Server")
          .warn(
              "maxclients has been reduced from {} to {}, because the process may open only {}"
                  + " files. To serve more clients, raise 'ulimit -n' or systemd's LimitNOFILE.",
              config.get(maxClients),
              ceiling,
              limit);
      config.put(maxClients, ceiling);
    }
    config.onApply(
        List.of(maxClients),
        () -> {
          if (config.get(maxClients) > ceiling) {
            throw new InvalidValueException(
                "The operating system is not able to handle the specified number of clients, try with "
                    + ceiling);
          }
        });
  }

  /** Whether another socket may be opened for these peers. */
  public boolean hasRoomFor(Peers peers) {
    return used.get() < available - reserve - (peers == Peers.CLIENTS ? reserve / 2 : 0);
  }

  /** Counts a connection until it closes. */
  public void addConnection(Channel connection) {
    add(connection, 1);
  }

  void addListener(Channel listener) {
    add(listener, DESCRIPTORS_PER_LISTENER);
  }

  private void add(Channel channel, int descriptors) {
    used.addAndGet(descriptors);
    channel.closeFuture().addListener(_ -> used.addAndGet(-descriptors));
  }
}
