package io.vedette.auth.login;

/** Formats a client as a line of {@code CLIENT LIST}. */
public final class ClientLine {
  private static final int USUAL_LENGTH = 320;

  private final StringBuilder text = new StringBuilder(USUAL_LENGTH);

  private ClientLine() {}

  /**
   * Returns the line, including its line break.
   *
   * @param nowMs by the clock of {@link ClientState#connectedAtMs}
   */
  public static String of(ClientState client, long nowMs) {
    ClientStats stats = client.stats();
    long outputBytes = stats.outputBytes();
    String flags = client.flags();
    ClientLine line = new ClientLine();
    line.field("id", client.id());
    line.field("addr", client.remoteAddress());
    line.field("laddr", client.localAddress());
    line.field("fd", stats.fileDescriptor());
    line.field("name", client.name());
    line.field("age", Math.max(0, nowMs - client.connectedAtMs()) / 1000);
    line.field("idle", Math.max(0, nowMs - client.lastActiveMs()) / 1000);
    line.field("flags", flags.isEmpty() ? "N" : flags);
    line.field("db", stats.db());
    line.field("sub", stats.channels());
    line.field("psub", stats.patterns());
    line.field("ssub", stats.shardChannels());
    line.field("multi", stats.queuedCommands());
    line.field("qbuf", stats.inputBytes());
    line.field("qbuf-free", stats.spareBytes());
    line.field("argv-mem", stats.argumentBytes());
    line.field("multi-mem", stats.queuedBytes());
    line.field("rbs", 0);
    line.field("rbp", 0);
    line.field("obl", 0);
    line.field("oll", outputBytes == 0 ? 0 : 1);
    line.field("omem", outputBytes);
    line.field("tot-mem", stats.memoryBytes());
    line.field("events", outputBytes == 0 ? "r" : "rw");
    line.field("cmd", stats.lastCommand());
    line.field("user", client.userName());
    line.field("redir", stats.redirect());
    line.field("resp", client.protocol());
    line.field("lib-name", client.libraryName());
    line.field("lib-ver", client.libraryVersion());
    line.text.setCharAt(line.text.length() - 1, '\n');
    return line.text.toString();
  }

  private void field(String name, String value) {
    text.append(name).append('=').append(value).append(' ');
  }

  private void field(String name, long value) {
    text.append(name).append('=').append(value).append(' ');
  }
}
