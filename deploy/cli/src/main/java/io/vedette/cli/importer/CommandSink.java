package io.vedette.cli.importer;

/** Takes commands that are to be executed in their order. */
interface CommandSink {
  /** Takes one, which may wait until {@link #flush}. */
  void send(byte[]... words);

  /** Has everything executed that was taken. */
  void flush();
}
