package io.vedette.transport;

import io.netty.channel.Channel;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.memory.Reservation;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one kind of buffer of a client connection in the {@link MemoryLedger}. While its buffers
 * are small, it has no reservation, takes no lock and runs no timer. Confined to the channel's
 * event loop.
 */
abstract class ConnectionMemory {
  static final Logger LOG = LoggerFactory.getLogger("Server");

  final ClientChannelHandler connection;
  final MemoryLedger ledger;

  /** Null while the connection neither holds memory nor waits for it. */
  Reservation reservation;

  private boolean isTickScheduled;

  ConnectionMemory(ClientChannelHandler connection, MemoryLedger ledger) {
    this.connection = connection;
    this.ledger = ledger;
  }

  abstract void onGranted();

  /** Calls {@link Reservation#tick}. */
  abstract void onTick();

  final void open(MemoryKind kind) {
    reservation =
        ledger.newReservation(
            kind,
            new Reservation.Holder() {
              @Override
              public Object client() {
                return connection;
              }

              @Override
              public void onGranted() {
                execute(ConnectionMemory.this::onGranted);
              }

              @Override
              public void onRevoked(MemoryKind revoked, long bytes) {
                execute(() ->
                    disconnect(
                        "it holds "
                            + bytes
                            + " bytes of "
                            + revoked.label()
                            + ", and other clients need the memory"));
              }
            });
    scheduleTick();
  }

  private void execute(Runnable task) {
    try {
      connection.channel.eventLoop().execute(task);
    } catch (RejectedExecutionException _) {
      // The event loop has stopped, and has closed the connection.
    }
  }

  final void disconnect(String reason) {
    Channel channel = connection.channel;
    LOG.warn("Closing the connection to client {}: {}", channel.remoteAddress(), reason);
    // An orderly close of TLS would keep the buffers until its timeout.
    channel.unsafe().close(channel.unsafe().voidPromise());
  }

  private void scheduleTick() {
    if (!isTickScheduled) {
      isTickScheduled = true;
      connection
          .channel
          .eventLoop()
          .schedule(this::tick, Reservation.TICK_MS, TimeUnit.MILLISECONDS);
    }
  }

  private void tick() {
    isTickScheduled = false;
    if (reservation != null) {
      scheduleTick();
      onTick();
    }
  }

  final void release() {
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
  }
}
