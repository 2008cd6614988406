package io.vedette.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.RawUnixChannelOption;
import io.netty.channel.unix.UnixChannel;
import io.netty.channel.unix.UnixChannelOption;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.slf4j.LoggerFactory;

/**
 * Lets two processes listen on the same port temporarily ({@code SO_REUSEPORT}), so that a new
 * process can replace an old one without refusing connections. The owner must {@linkplain #allow
 * allow} sharing first, which prevents two processes from sharing a port by accident.
 */
public final class SharedPort {
  private static final int SOL_SOCKET = 1;
  private static final int SO_ATTACH_REUSEPORT_CBPF = 51;

  /** The size of {@code struct sock_fprog}: an instruction count and a pointer. */
  private static final int PROGRAM_BYTES = 16;

  private static final int ADDRESS_AT = 8;

  /** {@code BPF_RET | BPF_K}, the instruction that returns a constant. */
  private static final short RETURN = 0x06;

  private static final int INSTRUCTION_BYTES = 8;
  private static final int NUMBER_AT = 4;

  private static final ChannelOption<ByteBuffer> PROGRAM =
      new RawUnixChannelOption(
          "SO_ATTACH_REUSEPORT_CBPF", SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF, PROGRAM_BYTES);

  private SharedPort() {}

  /** Lets another process of the same user listen where this channel does. */
  public static void allow(Channel listening) {
    listening.config().setOption(option(listening instanceof UnixChannel), true);
  }

  /** Configures a listener to bind a port whose owner has allowed sharing. */
  public static void share(Transport transport, ServerBootstrap listener) {
    listener.option(option(transport != Transport.NIO), true);
  }

  private static ChannelOption<Boolean> option(boolean isNative) {
    return isNative
        ? UnixChannelOption.SO_REUSEPORT
        : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT);
  }

  /**
   * Directs all new connections to the newer of two listeners, so that the older one's accept queue
   * is empty when it closes. Does nothing with NIO, which does not expose file descriptors.
   */
  public static void preferNewerListener(Channel listening) {
    if (!(listening instanceof UnixChannel)) {
      return;
    }
    // Listeners are numbered from 0 in bind order. If number 1 does not exist, the kernel uses 0.
    ByteBuffer instruction = direct(INSTRUCTION_BYTES).putShort(0, RETURN).putInt(NUMBER_AT, 1);
    ByteBuffer program =
        direct(PROGRAM_BYTES)
            .putShort(0, (short) 1)
            .putLong(ADDRESS_AT, MemorySegment.ofBuffer(instruction).address());
    try {
      listening.config().setOption(PROGRAM, program);
      Reference.reachabilityFence(instruction);
    } catch (RuntimeException e) {
      LoggerFactory.getLogger("Server")
          .warn(
              "Cannot direct all new connections to this process; the previous process"
                  + " still receives some: {}",
              e.getMessage());
    }
  }

  private static ByteBuffer direct(int bytes) {
    return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
  }
}
