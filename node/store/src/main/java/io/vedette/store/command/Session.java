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

  /** The connection's own account while it acts for another user; otherwise null. */
  private Account ownAccount;

  private long lastWriteOffset;
  private boolean closeAfterReply;
  private ReplyMode replyMode = ReplyMode.ON;
  private ClientKind kind = ClientKind.NORMAL;
  private ProxySocket proxy;

  /** The calling client if this is a script's session; otherwise null. */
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

  public Session(
      long id, String remoteAddress, String localAddress, long connectedAtMs, ClientSocket socket) {
    super(id, remoteAddress, localAddress, connectedAtMs);
    this.socket = new OrderedSocket(socket);
  }

  /** Runs the next command with the permissions of a proxy's client. */
  public void impersonate(Account user) {
    ownAccount = account();
    account(user);
  }

  /** Returns the user set by {@link #impersonate}; null if there is none. */
  public Account impersonatedUser() {
    return ownAccount == null ? null : account();
  }

  /** Restores the connection's own user after {@link #impersonate}. */
  public void clearActingUser() {
    if (ownAccount != null) {
      account(ownAccount);
      ownAccount = null;
    }
  }

  public ClientSocket socket() {
    return socket;
  }

  /** Returns the socket, with support for holding replies back. */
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

  /** Returns the replication offset after this client's last write, which WAIT waits for. */
  public long lastWriteOffset() {
    return lastWriteOffset;
  }

  public void lastWriteOffset(long offset) {
    lastWriteOffset = offset;
  }

  /** Whether the connection closes after the pending replies are sent. */
  public boolean closeAfterReply() {
    return closeAfterReply;
  }

  public void closeAfterReply(boolean close) {
    closeAfterReply = close;
  }

  public ReplyMode replyMode() {
    return replyMode;
  }

  public void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  public ClientKind kind() {
    return kind;
  }

  public void kind(ClientKind kind) {
    this.kind = kind;
  }

  /** Returns the state of a proxy's connection; null for any other client. */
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

  /** Returns the calling client if this is a script's session; otherwise this session. */
  public Session client() {
    return caller == null ? this : caller;
  }

  /** Sets the client that called this session's script. */
  public void impersonatedUser(Session client) {
    caller = client;
  }

  /** Returns the last command; null before the first. */
  public CommandSpec lastCommand() {
    return lastCommand;
  }

  public void onCommandStart(CommandSpec command, long atMs) {
    lastCommand = command;
    markActive(atMs);
  }

  /** The transaction that MULTI began, or null. */
  public Transaction transaction() {
    return transaction;
  }

  /** Begins or, with null, ends a transaction. */
  public void transaction(Transaction transaction) {
    this.transaction = transaction;
  }

  /** The keys that WATCH named. */
  public WatchedKeys watches() {
    return watches;
  }

  public Subscriptions subscriptions() {
    return subscriptions;
  }

  /** Returns the CLIENT TRACKING state; null if tracking is off. */
  public Tracker tracker() {
    return tracker;
  }

  public void tracker(Tracker tracker) {
    this.tracker = tracker;
  }

  public boolean isMonitor() {
    return monitor;
  }

  public void setMonitor(boolean monitor) {
    this.monitor = monitor;
  }

  /** Whether commands update LRU and LFU data; false after CLIENT NO-TOUCH ON. */
  public boolean touchesKeys() {
    return touchesKeys;
  }

  public void touchesKeys(boolean touchesKeys) {
    this.touchesKeys = touchesKeys;
  }

  /** Whether the client sent READONLY, so that a replica serves reads instead of redirecting. */
  public boolean readsReplicas() {
    return readsReplicas;
  }

  public void readsReplicas(boolean readsReplicas) {
    this.readsReplicas = readsReplicas;
  }

  /** Whether something was pushed to the client that has not been flushed yet. */
  public boolean hasUnflushedPushes() {
    return unflushedPushes;
  }

  public void unflushedPushes(boolean unflushedPushes) {
    this.unflushedPushes = unflushedPushes;
  }

  /** Whether the client waits for an event, so that its further commands wait as well. */
  public boolean isBlocked() {
    return blocked;
  }

  public void blocked(boolean blocked) {
    this.blocked = blocked;
    if (!blocked) {
      unblocker = null;
    }
  }

  /** Whether the client's next command waits for the end of a pause or a save. */
  public boolean isPostponed() {
    return postponed;
  }

  public void postponed(boolean postponed) {
    this.postponed = postponed;
  }

  /** Returns null if the client is not blocked or cannot be unblocked early. */
  public ClientUnblocker unblocker() {
    return unblocker;
  }

  /** Sets the unblocker, which is cleared when the client is unblocked. */
  public void unblocker(ClientUnblocker means) {
    unblocker = means;
  }

  /** Bytes received and not executed yet. */
  public long inputBytes() {
    return inputBytes;
  }

  public void inputBytes(long inputBytes) {
    this.inputBytes = inputBytes;
  }

  /** Returns the memory used by unexecuted input and unsent output. */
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
  protected int nextDatabase() {
    return transaction == null ? db : transaction.selectedDatabase(db);
  }

  @Override
  protected boolean isInTransaction() {
    return transaction != null;
  }

  @Override
  protected boolean hasForbiddenSubscription(User user) {
    return subscriptions.hasForbiddenChannel(user);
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
