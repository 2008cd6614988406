package io.vedette.control;

import akka.actor.setup.Setup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Creates an Akka dispatcher for each event loop: an actor on dispatcher {@link #name(int)} runs on
 * the thread of loop {@code i}, so that it may use that loop's channels without switching threads.
 *
 * <p>The instance is passed to the actor system as a {@link Setup}, from which {@link
 * EventLoopExecutorConfigurator} takes the loops; {@link #config()} is the matching configuration.
 */
public final class LoopDispatchers extends Setup {
  /** Dispatcher of actors that write to the disk: each has a thread of its own. */
  public static final String DISK = "vedette.disk";

  private static final String DISK_CONFIG =
      """
      vedette.disk {
        type = PinnedDispatcher
        executor = thread-pool-executor
        thread-pool-executor.allow-core-timeout = off
      }
      """;

  private static final String PREFIX = "vedette.loop-";

  /** The number of messages that an actor may handle before the loop polls its sockets. */
  private static final int THROUGHPUT = 256;

  private final List<? extends Executor> loops;

  public LoopDispatchers(List<? extends Executor> loops) {
    this.loops = List.copyOf(loops);
  }

  Executor loop(int index) {
    return loops.get(index);
  }

  /** Name of the dispatcher that is loop {@code index}. */
  public static String name(int index) {
    return PREFIX + index;
  }

  /** Returns the Akka configuration of all dispatchers, including the disk dispatcher. */
  public Config config() {
    Map<String, Object> all = new HashMap<>();
    for (int i = 0; i < loops.size(); i++) {
      all.put(
          name(i),
          Map.of(
              "type",
              "Dispatcher",
              "executor",
              EventLoopExecutorConfigurator.class.getName(),
              "throughput",
              THROUGHPUT,
              "throughput-deadline-time",
              "0ms",
              "shutdown-timeout",
              "1s",
              EventLoopExecutorConfigurator.LOOP,
              i));
    }
    return ConfigFactory.parseMap(all).withFallback(ConfigFactory.parseString(DISK_CONFIG));
  }
}
