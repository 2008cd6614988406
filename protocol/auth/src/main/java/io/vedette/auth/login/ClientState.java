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
  /** The type of a client that is not a replica, master or subscriber. */
  public static final String NORMAL = "normal";

  public static final String PUBSUB = "pubsub";

  private final long id;
  private final String remoteAddress;
  private final String localAddress;
  private final long connectedAtMs;
  private long lastActiveMs;
  private boolean authenticated;

  /**
   * The client's ACL account; null for internal commands and the master's stream, which bypass ACL
   * checks.
   */
  private Account account;

  private int protocol = 2;
  private String name = "";
  private String libraryName = "";
  private String libraryVersion = "";
  private boolean evictable = true;
  private ConfirmPolicy confirmedBy;
  private boolean wantsMaintenanceNotices;

  /** Whether the client has sent CLIENT CAPA REDIRECT. */
  boolean acceptsRedirects;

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

  /** Returns the client type: normal, master, replica or pubsub. */
  public abstract String type();

  /** Returns the flags for {@code CLIENT LIST}; empty for none. */
  protected abstract String flags();

  /** Returns the statistics for {@code CLIENT LIST}. */
  protected abstract ClientStats stats();

  /** Whether the client's next command belongs to a transaction. */
  protected abstract boolean isInTransaction();

  /** Returns the database of the client's next command, after any SELECT that MULTI has queued. */
  protected abstract int nextDatabase();

  /** Whether the client has a subscription for which the user lacks permission. */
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

  /** Returns the time of the last input, by the clock of {@link #connectedAtMs}. */
  public final long lastActiveMs() {
    return lastActiveMs;
  }

  /** Resets the idle time, even if no complete command has arrived. */
  public final void markActive(long atMs) {
    lastActiveMs = atMs;
  }

  public final boolean authenticated() {
    return authenticated;
  }

  public final void authenticated(boolean authenticated) {
    this.authenticated = authenticated;
  }

  /**
   * Whether the client must log in. False if the user {@code default} no longer requires a
   * password.
   */
  public final boolean mustLogIn() {
    return !authenticated
        && (account == null || !account.user().enabled() || !account.user().needsNoPassword());
  }

  /** Returns the account whose permissions apply; null if ACL checks are bypassed. */
  public final Account account() {
    return account;
  }

  /** The user's name as {@code CLIENT LIST} shows it; from any thread. */
  final String userName() {
    Account current = account;
    return current == null ? "(superuser)" : current.user().name();
  }

  public final void account(Account account) {
    this.account = account;
  }

  /** RESP version of the replies, 2 or 3. */
  public final int protocol() {
    return protocol;
  }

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

  /** Returns the value of CLIENT SETINFO LIB-NAME; empty if not set. */
  public final String libraryName() {
    return libraryName;
  }

  public final void libraryName(String given) {
    libraryName = given;
  }

  /** Returns the value of CLIENT SETINFO LIB-VER; empty if not set. */
  public final String libraryVersion() {
    return libraryVersion;
  }

  public final void libraryVersion(String given) {
    libraryVersion = given;
  }

  /** Whether the connection may be closed to free memory; false after CLIENT NO-EVICT ON. */
  public final boolean isEvictable() {
    return evictable;
  }

  public final void evictable(boolean evictable) {
    this.evictable = evictable;
  }

  /** Returns the policy set by CLIENT CONFIRM; null if the default applies. */
  public final ConfirmPolicy confirmedBy() {
    return confirmedBy;
  }

  public final void confirmedBy(ConfirmPolicy chosen) {
    confirmedBy = chosen;
  }

  /** Whether the client has subscribed to {@link MaintenanceNotices}. */
  public final boolean wantsMaintenanceNotices() {
    return wantsMaintenanceNotices;
  }

  public final void wantsMaintenanceNotices(boolean wantsMaintenanceNotices) {
    this.wantsMaintenanceNotices = wantsMaintenanceNotices;
  }

  final DenialLog.Context context() {
    return isInTransaction() ? DenialLog.Context.MULTI : DenialLog.Context.TOPLEVEL;
  }

  /**
   * Whether the client must be disconnected because its user was deleted or lost permission for one
   * of its subscriptions.
   */
  public final boolean isForbidden() {
    Account current = account;
    return current != null
        && (current.isDeleted()
            || !current.user().isUnlimited() && hasForbiddenSubscription(current.user()));
  }
}
