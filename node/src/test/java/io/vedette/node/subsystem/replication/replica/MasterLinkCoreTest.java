package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.subsystem.replication.common.HandshakeSettings;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a replica's link times out and when it acknowledges. */
class MasterLinkCoreTest {
  private static final int TIMEOUT_SECONDS = 3;

  private static final class FakeConnection implements MasterLinkCore.Connection {
    private final StringBuilder sent = new StringBuilder();
    private boolean isReading = true;
    private int closes;

    @Override
    public void send(byte[] bytes) {
      sent.append(new String(bytes, StandardCharsets.US_ASCII));
    }

    @Override
    public void setReading(boolean isOn) {
      isReading = isOn;
    }

    @Override
    public boolean isReading() {
      return isReading;
    }

    @Override
    public void close() {
      closes++;
    }
  }

  private final FakeConnection connection = new FakeConnection();
  private final List<LinkEvent> events = new ArrayList<>();
  private final MasterLinkCore core =
      new MasterLinkCore(
          new MasterTarget(
              1,
              new Endpoint("master", 1),
              new HandshakeSettings(
                  "", "", 1, "", "run", "", 0, Optional.empty(), "", DatabaseCheck.NONE),
              "1".repeat(40),
              1,
              false,
              TIMEOUT_SECONDS * 1000),
          connection,
          events::add,
          () -> null);

  @BeforeEach
  void open() {
    core.on(MasterLink.Open.INSTANCE);
    receive("+PONG\r\n+OK\r\n+OK\r\n+OK\r\n+OK\r\n");
  }

  @Test
  void timesOutOnceAfterUninterruptedSilence() {
    pass(TIMEOUT_SECONDS);
    receive("\n");
    pass(TIMEOUT_SECONDS);
    assertThat(core.isClosed()).isFalse();

    pass(1);
    assertThat(events.getLast())
        .isEqualTo(new LinkEvent.Lost(1, "timeout: no data received for 3000 ms"));

    core.on(new MasterLink.Closed("reset"));
    core.on(new MasterLink.Stop());
    assertThat(events).filteredOn(LinkEvent.Lost.class::isInstance).hasSize(1);
    assertThat(connection.closes).isOne();
  }

  @Test
  void pausedReadingDoesNotCountAsSilence() {
    core.on(new MasterLink.Read(false));
    pass(2 * TIMEOUT_SECONDS);
    core.on(new MasterLink.Read(true));
    pass(TIMEOUT_SECONDS);

    assertThat(core.isClosed()).isFalse();
  }

  @Test
  void acknowledgesOnlyWhileItStreams() {
    core.on(new MasterLink.Acknowledge(771, -1));
    receive("+CONTINUE\r\n");
    core.on(new MasterLink.Acknowledge(772, -1));
    core.on(new MasterLink.Closed("reset"));
    core.on(new MasterLink.Acknowledge(773, -1));

    assertThat(connection.sent).contains("772").doesNotContain("771", "773");
  }

  private void receive(String text) {
    core.on(new MasterLink.Received(text.getBytes(StandardCharsets.US_ASCII), text.length()));
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      core.on(MasterLink.EverySecond.INSTANCE);
    }
  }
}
