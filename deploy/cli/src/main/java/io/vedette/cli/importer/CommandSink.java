package io.vedette.cli.importer;

/** Accepts commands that must be executed in order. */
interface CommandSink {
  /** Takes one, which may wait until {@link #flush}. */
  void send(byte[]... words);

  /** Has everything executed that was taken. */
  void flush();
}
