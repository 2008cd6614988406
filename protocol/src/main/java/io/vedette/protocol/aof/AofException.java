package io.vedette.protocol.aof;

/** Thrown when an AOF manifest or incremental file is invalid; the message gives the reason. */
public final class AofException extends Exception {
  private static final long serialVersionUID = 1L;

  public AofException(String message) {
    super(message);
  }
}
