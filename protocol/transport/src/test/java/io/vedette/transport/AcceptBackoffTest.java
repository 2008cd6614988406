package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptBackoffTest {
  @Test
  void pausesAfterAFailedAcceptAndResumes() {
    EmbeddedChannel listener = new EmbeddedChannel(new AcceptBackoff());
    listener.freezeTime();
    listener.pipeline().fireExceptionCaught(new IOException("Too many open files"));
    listener.checkException();
    assertThat(listener.config().isAutoRead()).isFalse();
    listener.advanceTimeBy(100, TimeUnit.MILLISECONDS);
    listener.runPendingTasks();
    assertThat(listener.config().isAutoRead()).isTrue();
  }
}
