package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks that Netty has the private members that the transport uses. Needs no io_uring. */
class NettyInternalsTest {
  @Test
  void theFieldOfTheBufferRingResolves() {
    assertThat(RingBypass.findRingField()).isNotNull();
    assertThat(RingBypass.findRingField().getType().getSimpleName()).isEqualTo("IoUringBufferRing");
  }

  @Test
  void theConstructorsOfAnAdoptedSocketResolve() throws ReflectiveOperationException {
    assertThat(Transport.findIoUringConstructors())
        .extracting(constructor -> constructor.getDeclaringClass().getSimpleName())
        .containsExactly("LinuxSocket", "IoUringSocketChannel");
  }
}
