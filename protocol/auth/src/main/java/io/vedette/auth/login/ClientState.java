package io.vedette.auth.login;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.acl.User;
import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * The state of one client connection: its identity, user and connection options. Only the port's
 * thread modifies it; other threads may read slightly stale values.
 */
public abstract class ClientState {
  /** What a client is that is no replica, master or subscriber. */
  public static final String NORMAL = "normal";

  public static final String PUBSUB = "pubsub";

  private final long id;
  private final String remoteAddress;
  private final String localAddress;
  private final long connectedAtMs;
  private long lastActiveMs;
  private boolean authenticated;

  /** Whose rights it has; null where nobody asks for any: our own, and the master's commands. */
  private Account account;

  private int protocol = 2;
  private String name = "";
  private String libraryName = "";
  private String libraryVersion = "";
  private boolean evictable = true;
  private ConfirmPolicy confirmedBy;
  private boolean wantsMaintenanceNotices;

  /**
   * A new connection.
   *
   * @param remoteAddress {@code host:port} of the client
   * @param localAddress {@code host:port} that the client connected to
   */
  protected ClientState(long id, String remoteAddress, String localAddress, long connectedAtMs) {
    this.id = id;
    this.remoteAddress = remoteAddress;
    this.localAddress = localAddress;
    this.connectedAtMs = connectedAtMs;
    this.lastActiveMs = connectedAtMs;
  }

  /** What it is: normal, master, replica or pubsub. */
  public abstract String type();

  /** Its letters in {@code CLIENT LIST}; empty for none. */
  protected abstract String flags();

  /** The rest of its line there. */
  protected abstract ClientStats stats();

  /** Whether its next command belongs to a transaction. */
  protected abstract boolean isInTransaction();

  /** Whether it is subscribed to something that the user may not hear. */
  protected abstract boolean hasForbiddenSubscription(User user);

  public final long id() {
    return id;
  }

  /** {@code host:port} of the client. */
  public final String remoteAddress() {
    return remoteAddress;
  }

  /** {@code host:port} that the client connected to. */
  public final String localAddress() {
    return localAddress;
  }

  public final long connectedAtMs() {
    return connectedAtMs;
  }

  /** When it last sent something, by the same clock. */
  public final long lastActiveMs() {
    return lastActiveMs;
  }

  /** The client is not idle, though no command may be complete. */
  public final void markActive(long atMs) {
    lastActiveMs = atMs;
  }

  public final boolean authenticated() {
    return authenticated;
  }

  public final void authenticated(boolean now) {
    authenticated = now;
  }

  /** Whether it must log in first: the user {@code default} may need no password any more. */
  public final boolean mustLogIn() {
    return !authenticated
        && (account == null || !account.user().enabled() || !account.user().needsNoPassword());
  }

  /** The user whose rights its commands have; null if they need none. */
  public final Account account() {
    return account;
  }

  /** The user's name as {@code CLIENT LIST} shows it; from any thread. */
  final String userName() {
    Account now = account;
    return now == null ? "(superuser)" : now.user().name();
  }

  /** Its commands have this user's rights from now on. */
  public final void account(Account now) {
    account = now;
  }

  /** RESP version of the replies, 2 or 3. */
  public final int protocol() {
    return protocol;
  }

  /** It speaks another version, or the same, from now on. */
  public void protocol(int version) {
    protocol = version;
  }

  /** The name given by CLIENT SETNAME; empty if none. */
  public final String name() {
    return name;
  }

  public final void name(String given) {
    name = given;
  }

  /** What CLIENT SETINFO LIB-NAME said; empty if nothing. */
  public final String libraryName() {
    return libraryName;
  }

  /** Says the same in its place. */
  public final void libraryName(String given) {
    libraryName = given;
  }

  /** What CLIENT SETINFO LIB-VER said; empty if nothing. */
  public final String libraryVersion() {
    return libraryVersion;
  }

  /** Says the same in its place. */
  public final void libraryVersion(String given) {
    libraryVersion = given;
  }

  /** Whether the connection may be closed to save memory; CLIENT NO-EVICT says no. */
  public final boolean isEvictable() {
    return evictable;
  }

  public final void evictable(boolean now) {
    evictable = now;
  }

  /** What its replies wait for, as it chose by CLIENT CONFIRM; null while others decide that. */
  public final ConfirmPolicy confirmedBy() {
    return confirmedBy;
  }

  public final void confirmedBy(ConfirmPolicy chosen) {
    confirmedBy = chosen;
  }

  /** Whether it asked for {@link MaintenanceNotices}. */
  public final boolean wantsMaintenanceNotices() {
    return wantsMaintenanceNotices;
  }

  public final void wantsMaintenanceNotices(boolean now) {
    wantsMaintenanceNotices = now;
  }

  final DenialLog.Context context() {
    return isInTransaction() ? DenialLog.Context.MULTI : DenialLog.Context.TOPLEVEL;
  }

  /**
   * Whether it has to go: its user was deleted, or may no longer hear what it is subscribed to.
   * Everybody else goes on with the user's new rights.
   */
  public final boolean isForbidden() {
    Account now = account;
    return now != null
        && (now.isDeleted() || !now.user().isUnlimited() && hasForbiddenSubscription(now.user()));
  }
}
