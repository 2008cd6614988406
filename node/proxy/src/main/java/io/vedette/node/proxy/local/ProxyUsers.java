package io.vedette.node.proxy.local;

import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.AclReplies;
import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.Login;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Authenticates the proxy's clients and enforces their ACL rules, using the users of the whole
 * database. The checks happen here because the shards see the proxy as a single cluster member.
 * Does no I/O; there is one instance per event loop.
 */
public final class ProxyUsers {
  private final Users users = new Users();
  private final Authenticator authenticator;
  private final AccessGuard access;
  private final UserReplication shared;
  private final String zone;
  private final Supplier<RedisVersion> version;
  private BiConsumer<String, String> changePublisher = (name, rules) -> {};
  private Supplier<CompletableFuture<Void>> delivery =
      () -> CompletableFuture.completedFuture(null);

  /** Initially, only cluster members and the {@code default} user can log in. */
  ProxyUsers(ProxyConfig config, ClientRegistry clients, ProxyCore core) {
    this.authenticator = new Authenticator(users, clients.authRateLimiter());
    authenticator.password(config.requirePass());
    authenticator.admitMembers(config.members());
    this.zone = config.zone();
    this.version = core.shards()::redisVersion;
    this.access = new AccessGuard(clients.denialLog(), core::nowMs, () -> core.wallMicros() / 1000);
    this.shared = new UserReplication(users, (name, rules) -> changePublisher.accept(name, rules));
  }

  public Users users() {
    return users;
  }

  /** Returns the handler for AUTH and HELLO, which reports this role. */
  Login login(String role) {
    return new Login(authenticator, access, version, () -> "standalone", () -> role, () -> zone);
  }

  /** Returns the handler for ACL. */
  AclReplies acl() {
    return new AclReplies(users, access, spec -> !spec.isInternal(), shared::publishChanges);
  }

  /** Sets the callback that publishes local user changes to other processes. */
  public void setChangePublisher(BiConsumer<String, String> others) {
    changePublisher = others;
  }

  /** Sets the action that {@link #deliverChanges} runs. */
  public void setDelivery(Supplier<CompletableFuture<Void>> action) {
    delivery = action;
  }

  /** See {@link io.vedette.control.wire.SettingsReplication#deliver}. */
  CompletableFuture<Void> deliverChanges() {
    return delivery.get();
  }

  /** Applies ACL user changes from other processes; returns whether anything changed. */
  public boolean applyChanges(Map<String, String> rules) {
    return shared.applyRemoteChanges(rules);
  }

  public boolean isLoginRequired() {
    return authenticator.isRequired();
  }

  /** See {@link Authenticator#expects}. */
  boolean expects(byte[] password) {
    return authenticator.expects(password);
  }

  /** Initializes the authentication state of a new client. */
  public void onConnected(ProxyClientInfo client) {
    authenticator.onConnected(client);
  }

  public void onCertificate(ProxyClientInfo client, List<String> names) {
    authenticator.onCertificate(client, names, access);
  }

  /** Changes the password of the user {@code default}. */
  void password(String latin1) {
    authenticator.password(latin1);
    shared.publishChanges();
  }

  /** The error for a command that the client's user may not run, else null. */
  public Refusal refusal(
      ProxyClientInfo client, CommandSpec spec, CommandBatch batch, int command) {
    User user = client.account().user();
    if (user.isUnlimited()) {
      return null;
    }
    AclDenial denial = access.checkAndLog(client, spec, batch, command);
    return denial == null ? null : denial.toRefusal(user.name());
  }

  /**
   * Wraps a command with the client's ACL rules for the shard to enforce. Returns null if the
   * client is unrestricted. On the replica port, the rules also keep a script from writing.
   */
  public static CommandBatch wrapForAclCheck(
      ProxyClientInfo client, CommandBatch batch, int command) {
    User user = client.account().user();
    if (user.isUnlimited() && !client.isReadOnly()) {
      return null;
    }
    String rights = client.isReadOnly() ? user.readOnlyRights() : user.rights();
    if (batch.hasPages()) {
      batch.inlineLargeValues(command);
    }
    CommandBatch wrapForAclCheck = new CommandBatch();
    wrapForAclCheck.add(ProxyCommands.VEDETTE.getBytes(StandardCharsets.ISO_8859_1));
    wrapForAclCheck.add(ProxyCommands.FOR.getBytes(StandardCharsets.ISO_8859_1));
    wrapForAclCheck.add(user.name().getBytes(StandardCharsets.ISO_8859_1));
    wrapForAclCheck.add(rights.getBytes(StandardCharsets.ISO_8859_1));
    for (int i = 0; i < batch.argumentCount(command); i++) {
      int from = batch.offset(command, i);
      wrapForAclCheck.add(Arrays.copyOfRange(batch.bytes(), from, from + batch.length(command, i)));
    }
    wrapForAclCheck.complete();
    return wrapForAclCheck;
  }
}
