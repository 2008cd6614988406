package io.vedette.store.command;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.User;
import io.vedette.auth.login.ClientAddress;
import io.vedette.auth.login.ClientState;
import io.vedette.auth.login.ClientStats;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.reply.NumberedCommands;
import java.util.Locale;

/**
 * The state of one client connection as command handlers see it: its user, selected database,
 * transaction and other settings. Confined to the shard's thread.
 */
public final class Session extends ClientState {
  private final OrderedSocket socket;

  private int db;

  /** Who it is while its command is another user's; else null. */
  private Account oneself;

  private long lastWriteOffset;
  private boolean closeAfterReply;
  private ReplyMode replyMode = ReplyMode.ON;
  private ClientKind kind = ClientKind.NORMAL;
  private ProxySocket proxy;

  /** On whose behalf a script's commands are executed; null for any client. */
  private Session caller;

  private CommandSpec lastCommand;
  private Transaction transaction;
  private final WatchedKeys watches = new WatchedKeys();
  private final Subscriptions subscriptions = new Subscriptions();
  private Tracker tracker;
  private boolean unflushedPushes;
  private boolean monitor;
  private boolean touchesKeys = true;
  private boolean readsReplicas;
  private boolean blocked;
  private boolean postponed;
  private ClientUnblocker unblocker;
  private long inputBytes;

  /** Creates the state of a new connection. */
  public Session(
      long id, String remoteAddress, String localAddress, long connectedAtMs, ClientSocket socket) {
    super(id, remoteAddress, localAddress, connectedAtMs);
    this.socket = new OrderedSocket(socket);
  }

  /** Has the next command be judged by the rights of a proxy's client. */
  public void actFor(Account user) {
    oneself = account();
    account(user);
  }

  /** The user for whom its command is executed; null if it is its own. */
  public Account actsFor() {
    return oneself == null ? null : account();
  }

  /** The command of {@link #actFor} has ended. */
  public void clearActingUser() {
    if (oneself != null) {
      account(oneself);
      oneself = null;
    }
  }

  /** The connection itself. */
  public ClientSocket socket() {
    return socket;
  }

  /** The same, for who holds replies back. */
  public OrderedSocket replies() {
    return socket;
  }

  /** Index of the selected database. */
  public int db() {
    return db;
  }

  public void select(int index) {
    db = index;
  }

  /** Replication offset after this client's last write; what WAIT waits for. */
  public long lastWriteOffset() {
    return lastWriteOffset;
  }

  public void lastWriteOffset(long offset) {
    lastWriteOffset = offset;
  }

  /** Whether the connection closes once the replies so far have left. */
  public boolean closeAfterReply() {
    return closeAfterReply;
  }

  public void closeAfterReply(boolean close) {
    closeAfterReply = close;
  }

  /** Which replies the client wants. */
  public ReplyMode replyMode() {
    return replyMode;
  }

  public void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  /** What the connection is to this copy. */
  public ClientKind kind() {
    return kind;
  }

  public void kind(ClientKind now) {
    kind = now;
  }

  /** What binds the connection of a proxy; null for any other client. */
  public ProxySocket proxy() {
    return proxy;
  }

  public void proxy(ProxySocket socket) {
    proxy = socket;
  }

  /** Returns null unless this is a proxy that numbers its commands. */
  public NumberedCommands numberedCommands() {
    return proxy == null ? null : proxy.numberedCommands();
  }

  /** The client whose commands these are: the caller of a script, or this one. */
  public Session client() {
    return caller == null ? this : caller;
  }

  /** Says which client called the script that this session stands for. */
  public void actsFor(Session client) {
    caller = client;
  }

  /** The client's last command, or null before its first. */
  public CommandSpec lastCommand() {
    return lastCommand;
  }

  /** A command of this client begins. */
  public void onCommandStart(CommandSpec command, long atMs) {
    lastCommand = command;
    markActive(atMs);
  }

  /** The transaction that MULTI began, or null. */
  public Transaction transaction() {
    return transaction;
  }

  /** Begins or, with null, ends a transaction. */
  public void transaction(Transaction now) {
    transaction = now;
  }

  /** The keys that WATCH named. */
  public WatchedKeys watches() {
    return watches;
  }

  /** The channels and patterns it is subscribed to. */
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  /** What it chose by CLIENT TRACKING; null while it does not track. */
  public Tracker tracker() {
    return tracker;
  }

  public void tracker(Tracker now) {
    tracker = now;
  }

  /** Whether it sees every command, by MONITOR. */
  public boolean isMonitor() {
    return monitor;
  }

  public void setMonitor(boolean now) {
    monitor = now;
  }

  /** Whether its commands count as uses of their keys; CLIENT NO-TOUCH says no. */
  public boolean touchesKeys() {
    return touchesKeys;
  }

  public void touchesKeys(boolean now) {
    touchesKeys = now;
  }

  /** Whether a replica may serve what it reads, rather than name the master: by READONLY. */
  public boolean readsReplicas() {
    return readsReplicas;
  }

  public void readsReplicas(boolean now) {
    readsReplicas = now;
  }

  /** Whether something was pushed to the client that has not been flushed yet. */
  public boolean hasUnflushedPushes() {
    return unflushedPushes;
  }

  public void unflushedPushes(boolean now) {
    unflushedPushes = now;
  }

  /** Whether the client waits for an event, so that its further commands wait as well. */
  public boolean isBlocked() {
    return blocked;
  }

  public void blocked(boolean now) {
    blocked = now;
    if (!now) {
      unblocker = null;
    }
  }

  /** Whether its next command waits until the copy goes on: for the end of a pause, or a save. */
  public boolean isPostponed() {
    return postponed;
  }

  public void postponed(boolean now) {
    postponed = now;
  }

  /** What ends its waiting before the time; null if nothing may, or it does not wait. */
  public ClientUnblocker unblocker() {
    return unblocker;
  }

  /** Says what ends its waiting; forgotten when it ends. */
  public void unblocker(ClientUnblocker means) {
    unblocker = means;
  }

  /** Bytes received and not executed yet. */
  public long inputBytes() {
    return inputBytes;
  }

  public void inputBytes(long now) {
    inputBytes = now;
  }

  /** Memory of all that it sent and was not executed yet, and of what it has not taken yet. */
  public long memoryBytes() {
    CommandBatch arriving = socket.arriving();
    return inputBytes
        + (arriving == null ? 0 : arriving.receivedBytes() + arriving.spareBytes())
        + (transaction == null ? 0 : transaction.memoryBytes())
        + socket.outputBytes();
  }

  // ---- what CLIENT LIST shows

  @Override
  public String type() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  protected boolean isInTransaction() {
    return transaction != null;
  }

  @Override
  protected boolean hasForbiddenSubscription(User user) {
    return subscriptions.overhears(user);
  }

  @Override
  protected ClientStats stats() {
    CommandBatch arriving = socket.arriving();
    long arguments = arriving == null ? 0 : arriving.partialArgumentBytes();
    return new ClientStats(
        socket.fileDescriptor(),
        db,
        subscriptions.count(ChannelKind.CHANNEL),
        subscriptions.count(ChannelKind.PATTERN),
        subscriptions.count(ChannelKind.SHARD_CHANNEL),
        transaction == null ? -1 : transaction.size(),
        inputBytes + (arriving == null ? 0 : arriving.receivedBytes() - arguments),
        arriving == null ? 0 : arriving.spareBytes(),
        arguments,
        transaction == null ? 0 : transaction.queuedBytes(),
        socket.outputBytes(),
        lastCommand == null ? "NULL" : lastCommand.name(),
        tracker == null ? -1 : tracker.redirect);
  }

  @Override
  protected String flags() {
    String role =
        switch (kind) {
          case MASTER -> "M";
          case REPLICA -> "S";
          case PUBSUB -> "P";
          case NORMAL -> "";
        };
    return role
        + (monitor ? "O" : "")
        + (transaction == null ? "" : "x")
        + (blocked ? "b" : "")
        + (tracker == null ? "" : tracker.letters())
        + (watches.isBroken() ? "d" : "")
        + (closeAfterReply ? "c" : "")
        + (ClientAddress.isFile(remoteAddress()) ? "U" : "")
        + (readsReplicas ? "r" : "")
        + (isEvictable() ? "" : "e")
        + (touchesKeys ? "" : "T");
  }
}
