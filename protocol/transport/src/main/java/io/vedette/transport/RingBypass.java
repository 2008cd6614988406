package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringSocketChannel;
import io.vedette.runtime.state.ProtocolState;
import java.lang.reflect.Field;

/**
 * Takes a socket off the {@link ReceiveRing} while it receives large values, so that the kernel
 * copies them directly into their final memory. Confined to the socket's event loop.
 *
 * <p>Netty chooses between the ring and ordinary reads by a private field, and has no API to change
 * it. The field may be cleared only when no multishot receive is outstanding. This class therefore
 * cancels the receive and waits for the kernel's confirmation.
 */
final class RingBypass {
  /** The socket returns to the ring after this many reads in a row without a large value. */
  static final int MAX_SMALL_READS = 32;

  /**
   * Netty's private field for the buffer ring. Null if this Netty release has no such field;
   * sockets then stay on the ring.
   */
  private static final Field RING = findRingField();

  private enum State implements ProtocolState<State> {
    ON_RING,
    CANCELING,
    BYPASSING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case ON_RING -> next == CANCELING;
        case CANCELING -> true;
        case BYPASSING -> next == ON_RING;
      };
    }
  }

  private final Channel channel;
  private State state = State.ON_RING;
  private Object ring;
  private int smallReads;
  private boolean isCancelQueued;

  private RingBypass(Channel channel) {
    this.channel = channel;
  }

  /**
   * Returns the bypass for an io_uring socket, or null if it cannot leave the ring or is not on it.
   */
  static RingBypass of(Channel channel) {
    // A multishot poll would not report input that arrived before the switch.
    boolean isSupported =
        RING != null && ReceiveRing.isAvailable() && !IoUring.isPollAddMultishotEnabled();
    return isSupported ? new RingBypass(channel) : null;
  }

  static Field findRingField() {
    try {
      Field field = IoUringSocketChannel.class.getSuperclass().getDeclaredField("bufferRing");
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException | RuntimeException _) {
      return null;
    }
  }

  /** Records a read, and whether it continues a large value. */
  void onRead(boolean isLargeValue) {
    if (isLargeValue) {
      smallReads = 0;
      // Cancel again if necessary: a new receive may have replaced the one that was being canceled.
      if (state != State.BYPASSING && !isCancelQueued) {
        transitionTo(State.CANCELING);
        isCancelQueued = true;
        channel.eventLoop().execute(this::cancelReceive);
      }
    } else if (state != State.ON_RING && ++smallReads == MAX_SMALL_READS) {
      if (state == State.BYPASSING) {
        swapRing(ring);
      }
      transitionTo(State.ON_RING);
    }
  }

  private void cancelReceive() {
    isCancelQueued = false;
    if (state == State.CANCELING && channel.config().isAutoRead()) {
      channel.config().setAutoRead(false).setAutoRead(true);
    }
  }

  boolean isCanceling() {
    return state == State.CANCELING;
  }

  /** Called when the kernel has canceled a receive, before Netty submits the next one. */
  void onReceiveCanceled() {
    if (state == State.CANCELING) {
      transitionTo(State.BYPASSING);
      ring = swapRing(null);
    }
  }

  private Object swapRing(Object next) {
    try {
      Object previous = RING.get(channel);
      RING.set(channel, next);
      return previous;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible", e);
    }
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
