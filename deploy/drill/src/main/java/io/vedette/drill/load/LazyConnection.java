package io.vedette.drill.load;

import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.function.Consumer;

/** A client's connection, which opens on first use and again after each {@link #close}. */
public final class LazyConnection {
  /**
   * Longer than any failover or fault. A command without a reply by then has an unknown outcome.
   */
  public static final int LOAD_TIMEOUT_MS = 15_000;

  /** Opens a connection. */
  public interface Connector {
    RespClient connect() throws IOException;
  }

  private final Connector connector;
  private final Consumer<IOException> closeErrors;
  private volatile RespClient connection;

  public LazyConnection(Connector connector, Consumer<IOException> closeErrors) {
    this.connector = connector;
    this.closeErrors = closeErrors;
  }

  public boolean isOpen() {
    return connection != null;
  }

  public RespClient get() throws IOException {
    RespClient open = connection;
    if (open == null) {
      open = connector.connect();
      connection = open;
    }
    return open;
  }

  /** Closes the connection, if any. Thread-safe. */
  public void close() {
    RespClient open = connection;
    connection = null;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        closeErrors.accept(e);
      }
    }
  }
}
