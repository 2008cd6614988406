package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Injects a fault by sending VEDETTE DRILL to the master, so it also works on remote clusters. The
 * process recovers by itself, unless the fault makes it exit; then its supervisor must restart it.
 */
record FaultRequest(MasterFault fault, Address master, ClientAccess access, long lengthMs)
    implements FaultInjector {
  private static final int TIMEOUT_MS = 2_000;
  private static final int INJECTION_TIMEOUT_MS = 5_000;

  /** A healthy master replies within this time. */
  private static final int SILENT_MS = 250;

  private static final String DISK_DELAY_MS = "300";

  @Override
  public String victim() {
    return "at " + master;
  }

  private String[] command() {
    String length = Long.toString(lengthMs);
    return switch (fault) {
      case KILL_MASTER -> new String[] {"VEDETTE", "DRILL", "END"};
      case PAUSE_MASTER -> new String[] {"VEDETTE", "DRILL", "PAUSE", length};
      case SUSPEND_MASTER -> new String[] {"VEDETTE", "DRILL", "SUSPEND", length};
      case FREEZE_MASTER -> new String[] {"VEDETTE", "DRILL", "FREEZE", length};
      case CUT_MASTER -> new String[] {"VEDETTE", "DRILL", "CUT", length};
      case SLOW_DISK -> new String[] {"VEDETTE", "DRILL", "SLOW-DISK", length, DISK_DELAY_MS};
      case HANDOVER, LEAVE, JOIN, RESHARD, LOSE_ZONE, LOSE_DISK, POWER_LOSS, TOTAL_POWER_LOSS ->
          throw new IllegalStateException("this fault cannot be injected with VEDETTE DRILL");
    };
  }

  @Override
  public void injectFault() {
    try (RespClient client = RespClient.connect(master, TIMEOUT_MS, access)) {
      if (client.call(command()) instanceof Reply.Failure(String message)) {
        throw new ClusterException(master + " rejected the drill: " + message);
      }
      if (fault != MasterFault.SLOW_DISK) {
        awaitSilence(client);
      }
    } catch (IOException e) {
      throw new ClusterException(
          "cannot send the fault request to " + master + ": " + e.getMessage(), e);
    }
  }

  private void awaitSilence(RespClient client) throws IOException {
    long untilNanos = System.nanoTime() + INJECTION_TIMEOUT_MS * 1_000_000L;
    client.setReadTimeoutMs(SILENT_MS);
    while (System.nanoTime() < untilNanos) {
      try {
        client.call("PING");
      } catch (IOException e) {
        return;
      }
    }
    throw new ClusterException(
        master + " accepted " + fault.command() + ", but is still responding");
  }

  @Override
  public void heal() {
    // The fault has already ended by itself.
  }

  @Override
  public void abort(Consumer<String> progress) {
    if (fault != MasterFault.KILL_MASTER) {
      progress.accept(
          "the fault cannot be canceled; it ends " + lengthMs / 1000 + " s after it began");
    }
  }
}
