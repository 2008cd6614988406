package io.vedette.node.subsystem.acl;

import io.vedette.auth.acl.DenialLog;
import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AccessGuard;
import io.vedette.auth.login.AclReplies;
import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.ClientState;
import io.vedette.auth.login.Login;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.runtime.CertificateLogin;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.protocol.command.CommandCategory;
import java.util.List;
import java.util.function.Supplier;

/** Sets up authentication and ACL checks for a shard copy, and registers AUTH, HELLO and ACL. */
public final class AccessSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(AccessDirectives.all());

  private final ShardCopyContext copy;
  private final CopySettings settings;
  private final Users users;
  private final AccessGuard guard;

  /**
   * Creates the subsystem.
   *
   * @param slots a supplier because slot ownership depends on cluster control, which depends on
   *     this subsystem
   */
  public AccessSubsystem(
      ShardCopyContext copy, PortSettings port, UserReplication shared, Supplier<SlotGuard> slots) {
    this.copy = copy;
    this.settings = copy.settings();
    Authenticator authenticator = copy.authenticator();
    this.users = authenticator.users();
    settings.followChanges(
        LoginDirectives.REQUIREPASS,
        password -> {
          authenticator.password(password);
          if (!settings.get(AccessDirectives.USERS).isEmpty()) {
            // Update the user directives too, because they override requirepass at the next start.
            remember();
          }
          shared.publishChanges();
        });
    port.passwordRequired = authenticator::isRequired;
    DenialLog log = copy.stats().denialLog();
    settings.subscribe(LoginDirectives.ACLLOG_MAX_LEN, log::maxEntries);
    settings.subscribe(
        LoginDirectives.PUBSUB_DEFAULT,
        value -> users.allChannelsByDefault(value == LoginDirectives.PubSubDefault.ALLCHANNELS));
    this.guard = new AccessGuard(log, copy.clock()::wallMs, copy.clock()::wallMs);
    copy.messages()
        .register(
            CertificateLogin.class,
            message -> authenticator.onCertificate(message.client(), message.users(), guard));
    AclReplies answers =
        new AclReplies(
            users,
            guard,
            spec -> !spec.isInternal(),
            () -> {
              remember();
              shared.publishChanges();
            });
    copy.commands()
        .registerLazily(
            CommandCategory.ADMIN,
            all -> AclCommands.register(all, answers, UserFile.of(users, settings.config())))
        .registerLazily(
            CommandCategory.CONNECTION,
            all ->
                LoginCommands.register(
                    all,
                    new Login(
                        authenticator,
                        guard,
                        all::reportedVersion,
                        () -> slots.get().mode(),
                        () -> copy.state().isReplica() ? "replica" : "master",
                        () -> ControlDirectives.zone(settings.config()))));
  }

  public AccessGuard guard() {
    return guard;
  }

  /** Closes the clients that have lost access through a user change made elsewhere. */
  public void closeForbidden() {
    copy.clients().sessions().stream()
        .filter(ClientState::isForbidden)
        .forEach(session -> session.socket().abort());
  }

  /** Stores the current users for CONFIG REWRITE, unless {@code aclfile} is set. */
  private void remember() {
    if (settings.get(AccessDirectives.ACL_FILE).isEmpty()) {
      settings
          .config()
          .put(AccessDirectives.USERS, users.lines().stream().map(AccessSubsystem::words).toList());
    }
  }

  private static List<String> words(String line) {
    return List.of(line.split(" ")).subList(1, line.split(" ").length);
  }
}
