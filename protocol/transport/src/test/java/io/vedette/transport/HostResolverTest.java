package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostResolverTest {
  private static final InetAddress ADDRESS = InetAddress.ofLiteral("192.0.2.1");

  private final EventLoopGroup loops = Transport.NIO.newEventLoops(1, "test-names");
  private final EventLoop loop = loops.next();
  private final CountDownLatch end = new CountDownLatch(1);

  @AfterEach
  void end() {
    end.countDown();
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private static Thread start(Runnable task) {
    return Thread.ofPlatform().daemon().start(task);
  }

  private Future<InetSocketAddress> find(HostResolver resolver, String host) {
    return resolver.getResolver(loop).resolve(InetSocketAddress.createUnresolved(host, 7000));
  }

  private InetAddress neverAnswer(String host) throws UnknownHostException {
    try {
      end.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new UnknownHostException(host);
  }

  @Test
  void aSilentNameServerKeepsNoEventLoopWaiting() throws Exception {
    HostResolver resolver = new HostResolver(this::neverAnswer, HostResolverTest::start);
    Future<InetSocketAddress> found = loop.submit(() -> find(resolver, "db1")).get();
    assertThat(loop.submit(() -> "serves").get(10, TimeUnit.SECONDS)).isEqualTo("serves");
    assertThat(found.await(10, TimeUnit.SECONDS)).isTrue();
    assertThat(found.cause()).isInstanceOf(UnknownHostException.class);
  }

  @Test
  void namesAreLookedUpAndAddressesAreNot() throws Exception {
    HostResolver resolver =
        new HostResolver(
            host -> {
              if (host.equals("db1")) {
                return ADDRESS;
              }
              throw new UnknownHostException(host);
            },
            HostResolverTest::start);
    assertThat(find(resolver, "db1").get()).isEqualTo(new InetSocketAddress(ADDRESS, 7000));
    for (String literal : new String[] {"127.0.0.1", "::1"}) {
      assertThat(find(resolver, literal).getNow().getAddress())
          .isEqualTo(InetAddress.ofLiteral(literal));
    }
    assertThatThrownBy(() -> find(resolver, "db2").get())
        .hasCauseInstanceOf(UnknownHostException.class);
  }
}
