package io.vedette.client;

import java.io.Closeable;
import java.io.IOException;

/** Closes connections that are no longer needed. */
public final class Connections {
  private Connections() {}

  /** Closes the connection unless it is null, and ignores a failure. */
  public static void closeQuietly(Closeable connection) {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (IOException _) {
      // The connection is unusable either way.
    }
  }
}
