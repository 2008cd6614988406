package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.subsystem.shutdown.ShutdownMessage;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GracefulShutdownTest {
  private final List<ShardMessage> received = new ArrayList<>();
  private int exits;
  private final GracefulShutdown shutdown =
      new GracefulShutdown(
          new GracefulShutdown.Exit() {
            @Override
            public void proceedToExit() {
              exits++;
            }

            @Override
            public void fail(String reason) {
              throw new AssertionError(reason);
            }

            @Override
            public void fail(Throwable cause) {
              throw new AssertionError(cause);
            }
          });

  @Test
  void shutdownNosaveOverridesAPendingShutdownThatSaves() {
    shutdown.addCopy(received::add);
    int saving = shutdown.request(ShutdownRequest.DEFAULT);
    int forced = shutdown.request(ShutdownRequest.NOTHING_TO_SAVE);
    assertThat(shutdown.request(ShutdownRequest.DEFAULT)).isEqualTo(forced);
    assertThat(received)
        .containsExactly(
            new ShutdownMessage.Prepare(saving, ShutdownRequest.DEFAULT),
            new ShutdownMessage.Cancel(saving),
            new ShutdownMessage.Prepare(forced, ShutdownRequest.NOTHING_TO_SAVE));
    shutdown.onPrepared(forced, Optional.empty());
    assertThat(exits).isOne();
  }

  @Test
  void aCopyAddedLateLearnsThatTheShutdownWasAborted() {
    shutdown.addCopy(_ -> {});
    int attempt = shutdown.request(ShutdownRequest.DEFAULT);
    shutdown.abort();
    shutdown.addCopy(received::add);
    assertThat(received).containsExactly(new ShutdownMessage.Cancel(attempt));
  }
}
