package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A fault that one command to a shard copy starts and another one ends. */
record CommandFault(
    String victim, Address copy, ClientAccess access, List<String> start, List<String> end)
    implements FaultInjector {
  private static final int TIMEOUT_MS = 5_000;
  private static final Duration HEAL_RETRIES = Duration.ofSeconds(20);

  @Override
  public void injectFault() {
    String error = send(start);
    if (!error.isEmpty()) {
      throw new ClusterException(error);
    }
  }

  @Override
  public void heal() {
    AtomicReference<String> error = new AtomicReference<>();
    if (!Await.until(HEAL_RETRIES, () -> error.updateAndGet(_ -> send(end)).isEmpty())) {
      throw new ClusterException(error.get());
    }
  }

  /** Returns the error, or an empty string. */
  private String send(List<String> command) {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, access)) {
      client.require(command.toArray(String[]::new));
      return "";
    } catch (IOException e) {
      return String.join(" ", command) + " failed at " + copy + ": " + e.getMessage();
    }
  }
}
