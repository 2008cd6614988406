package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeepAliveSchedulerTest {
  @Test
  void onlyAConnectionThatStaysOpenGetsKeepAlive() {
    List<Channel> enabled = new ArrayList<>();
    KeepAliveScheduler scheduler = new KeepAliveScheduler(enabled::add);
    EmbeddedChannel open = new EmbeddedChannel();
    EmbeddedChannel closed = new EmbeddedChannel();
    scheduler.add(open);
    scheduler.add(closed);
    closed.close();

    open.advanceTimeBy(KeepAliveScheduler.DELAY_MS, TimeUnit.MILLISECONDS);
    open.runScheduledPendingTasks();

    assertThat(enabled).containsExactly(open);
  }
}
