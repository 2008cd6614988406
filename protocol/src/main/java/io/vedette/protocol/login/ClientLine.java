package io.vedette.protocol.login;

/** A client as a line of {@code CLIENT LIST}: fields with their values. */
public final class ClientLine {
  private static final int USUAL_LENGTH = 320;

  private final StringBuilder text = new StringBuilder(USUAL_LENGTH);

  private ClientLine() {}

  /**
   * The line with its end.
   *
   * @param nowMs by the clock of {@link ClientState#connectedAtMs}
   */
  public static String of(ClientState client, long nowMs) {
    ClientStats figures = client.figures();
    long outputBytes = figures.outputBytes();
    String flags = client.flags();
    ClientLine line = new ClientLine();
    line.field("id", client.id());
    line.field("addr", client.remoteAddress());
    line.field("laddr", client.localAddress());
    line.field("fd", figures.fileDescriptor());
    line.field("name", client.name());
    line.field("age", Math.max(0, nowMs - client.connectedAtMs()) / 1000);
    line.field("idle", Math.max(0, nowMs - client.lastActiveMs()) / 1000);
    line.field("flags", flags.isEmpty() ? "N" : flags);
    line.field("db", figures.db());
    line.field("sub", figures.channels());
    line.field("psub", figures.patterns());
    line.field("ssub", figures.shardChannels());
    line.field("multi", figures.queuedCommands());
    line.field("qbuf", figures.inputBytes());
    line.field("qbuf-free", figures.spareBytes());
    line.field("argv-mem", figures.argumentBytes());
    line.field("multi-mem", figures.queuedBytes());
    line.field("rbs", 0);
    line.field("rbp", 0);
    line.field("obl", 0);
    line.field("oll", outputBytes == 0 ? 0 : 1);
    line.field("omem", outputBytes);
    line.field("tot-mem", figures.memoryBytes());
    line.field("events", outputBytes == 0 ? "r" : "rw");
    line.field("cmd", figures.lastCommand());
    line.field("user", client.userName());
    line.field("redir", figures.redirect());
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
