package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;

/**
 * Fault injection hooks for the network, disk and clocks, used by drills. They have no effect
 * unless the process has enabled drills.
 */
public final class FaultPoints {
  /** What becomes of a process's connections. */
  public interface Network {
    /** Makes channels that connect. */
    <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory);

    /** Makes channels that accept others. */
    <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory);
  }

  /** What leases go by. */
  public interface Clocks {
    /** Milliseconds since some instant. */
    long monotonicMs();

    /** Milliseconds since 1970. */
    long wallMs();
  }

  private static final Clocks MACHINE =
      new Clocks() {
        @Override
        public long monotonicMs() {
          return System.nanoTime() / 1_000_000;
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
   * Makes this process ready for drills.
   *
   * @param connections makes all channels from now on
   * @param diskTask runs before every task of the disk, on the disk's thread
   * @param shown takes the place of the machine's clocks for leases
   */
  public static void open(Network connections, Runnable diskTask, Clocks shown) {
    network = connections;
    disk = diskTask;
    clocks = shown;
  }

  /** Asked for every channel. */
  public static Network network() {
    return network;
  }

  /** Asked for the time whenever a lease is looked at. */
  public static Clocks clocks() {
    return clocks;
  }

  /** Called before every task of the disk. */
  public static void diskTask() {
    disk.run();
  }
}
