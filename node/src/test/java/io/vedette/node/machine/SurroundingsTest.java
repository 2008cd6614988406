package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.vedette.runtime.logging.SystemLog;
import io.vedette.runtime.process.UnixDatagrams;
import io.vedette.runtime.service.Supervision;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests notifications to syslog and the service manager. */
class SurroundingsTest {
  @TempDir private Path directory;

  @Test
  void notifiesSyslogAndTheServiceManager() throws Exception {
    assumeTrue(Epoll.isAvailable(), "nothing to hear messages with");
    Path socket = directory.resolve("log");
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try {
      listen(loop, socket, heard);
      SystemLog log = new SystemLog(socket.toString(), "redis", SystemLog.Facility.LOCAL1, 7);
      assertThat(log.log(LocalDateTime.of(2026, 2, 3, 4, 5, 6), '*', "grüß dich")).isTrue();
      assertThat(heard.poll(60, TimeUnit.SECONDS))
          .isEqualTo("<141>Feb  3 04:05:06 redis[7]: grüß dich");
      Supervision.SYSTEMD.ready(Map.of("NOTIFY_SOCKET", socket.toString()), List.of());
      assertThat(heard.poll(60, TimeUnit.SECONDS)).contains("READY=1\n");
      assertThat(heard.poll(20, TimeUnit.MILLISECONDS)).as("no watchdog was asked for").isNull();
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
  }

  @Test
  void notifiesTheWatchdogWhileAllThreadsProgress() throws Exception {
    assumeTrue(Epoll.isAvailable(), "nothing to hear messages with");
    Path socket = directory.resolve("watchdog");
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try {
      listen(loop, socket, heard);
      Supervision.SYSTEMD.ready(
          Map.of("NOTIFY_SOCKET", socket.toString(), "WATCHDOG_USEC", "4000"),
          List.of(Runnable::run, tasks::add));
      assertThat(heard.poll(60, TimeUnit.SECONDS)).contains("READY=1\n");
      for (int i = 0; i < 2; i++) {
        Runnable task = tasks.poll(60, TimeUnit.SECONDS);
        assertThat(heard).as("while one thread is stuck").isEmpty();
        task.run();
        assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo("WATCHDOG=1\n");
      }
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
  }

  private static void listen(EventLoopGroup loop, Path socket, BlockingQueue<String> heard)
      throws InterruptedException {
    new Bootstrap()
        .group(loop)
        .channel(EpollDomainDatagramChannel.class)
        .handler(
            new SimpleChannelInboundHandler<DomainDatagramPacket>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket p) {
                heard.add(p.content().toString(StandardCharsets.UTF_8));
              }
            })
        .bind(new DomainSocketAddress(socket.toString()))
        .sync();
  }

  @Test
  void aMissingSyslogIsIgnored() {
    String nowhere = directory.resolve("nowhere").toString();
    assertThat(UnixDatagrams.send(nowhere, "hello")).isFalse();
    assertThat(UnixDatagrams.send("x".repeat(200), "hello")).isFalse();
  }

  @Test
  void detectsSystemdOrUpstartFromEnvironmentVariables() {
    Map<String, String> systemd = Map.of("NOTIFY_SOCKET", "@x");
    assertThat(Supervision.AUTO.in(systemd)).isEqualTo(Supervision.SYSTEMD);
    assertThat(Supervision.UPSTART.in(systemd)).isEqualTo(Supervision.NO);
    assertThat(Supervision.AUTO.in(Map.of("UPSTART_JOB", "redis"))).isEqualTo(Supervision.UPSTART);
    assertThat(Supervision.SYSTEMD.in(Map.of())).isEqualTo(Supervision.NO);
  }

  @Test
  void adjustsAndRestoresTheInheritedOomScore() throws IOException {
    Path file = Files.writeString(directory.resolve("score"), "100\n");
    OomScore score = new OomScore(file);
    List<Integer> values = List.of(0, 200, 800);
    score.adjust(OomScore.Mode.NO, values, true);
    assertThat(file).hasContent("100");
    score.adjust(OomScore.Mode.RELATIVE, values, true);
    assertThat(file).hasContent("300");
    score.adjust(OomScore.Mode.ABSOLUTE, List.of(2000, 0, 0), false);
    assertThat(file).hasContent("1000");
    score.adjust(OomScore.Mode.NO, values, false);
    assertThat(file).hasContent("100");
    assertThatThrownBy(
            () -> new OomScore(directory.resolve("none")).adjust(OomScore.Mode.YES, values, false))
        .isInstanceOf(IOException.class);
  }
}
