package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberContext;

/**
 * Fault injection hooks for the network, disk and clocks, used by drills. They have no effect
 * unless the process has enabled drills.
 */
public final class FaultPoints {
  /** Wraps channel creation to inject network faults. */
  public interface Network {
    /** Wraps the factory for outgoing channels. */
    <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory);

    /** Wraps the factory for listening channels. */
    <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory);
  }

  /** The clocks that leases use. */
  public interface Clocks {
    long monotonicMs();

    /** Returns the Unix time. */
    long wallMs();
  }

  private static final Clocks MACHINE =
      new Clocks() {
        @Override
        public long monotonicMs() {
          return MonotonicClock.nowMs();
        }

        @Override
        public long wallMs() {
          return System.currentTimeMillis();
        }
      };

  private static final Network SOUND =
      new Network() {
        @Override
        public <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory) {
          return factory;
        }

        @Override
        public <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory) {
          return factory;
        }
      };

  private static volatile Network network = SOUND;
  private static volatile Runnable disk = () -> {};
  private static volatile Clocks clocks = MACHINE;

  private FaultPoints() {}

  /**
   * Installs the hooks for drills.
   *
   * @param connections wraps all channels that are created later
   * @param diskTask runs before each disk task
   * @param shown replaces the system clocks for leases
   */
  public static void open(Network connections, Runnable diskTask, Clocks shown) {
    network = connections;
    disk = diskTask;
    clocks = shown;
  }

  /** Called for each new channel. */
  public static Network network() {
    return MemberContext.current() instanceof EmbeddedContext member
        ? HaltGate.of(member)
        : network;
  }

  /** Called for each lease check. */
  public static Clocks clocks() {
    return clocks;
  }

  /** Called before each disk task. */
  public static void diskTask() {
    disk.run();
  }
}
