package io.vedette.auth.login;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.DenialLog;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import java.util.function.LongSupplier;

/** Checks commands against the ACL permissions of the client's user and logs denials. */
public final class AccessGuard {
  private final DenialLog log;
  private final LongSupplier clientsMs;
  private final LongSupplier wallMs;

  /**
   * @param clientsMs the clock of {@link ClientState#connectedAtMs}
   * @param wallMs the Unix time in milliseconds
   */
  public AccessGuard(DenialLog log, LongSupplier clientsMs, LongSupplier wallMs) {
    this.log = log;
    this.clientsMs = clientsMs;
    this.wallMs = wallMs;
  }

  DenialLog log() {
    return log;
  }

  /** Milliseconds since 1970. */
  long wallMs() {
    return wallMs.getAsLong();
  }

  /** Why the client's user may not run a command; null if it may. */
  public AclDenial denial(ClientState client, CommandSpec spec, CommandBatch batch, int command) {
    return denial(client, spec, batch, command, client.nextDatabase());
  }

  /** Like the other overload, for a script, which can select another database than its client. */
  public AclDenial denial(
      ClientState client, CommandSpec spec, CommandBatch batch, int command, int database) {
    Account account = client.account();
    return account == null || account.user().isUnlimited()
        ? null
        : account.user().denial(spec, batch, command, database);
  }

  /** Like {@link #denial}, but also adds the denial to the ACL log. */
  public AclDenial checkAndLog(
      ClientState client, CommandSpec spec, CommandBatch batch, int command) {
    AclDenial denial = denial(client, spec, batch, command);
    if (denial != null) {
      logDenial(client, denial, client.context());
    }
    return denial;
  }

  public void logDenial(ClientState client, AclDenial denial, DenialLog.Context context) {
    String user = client.account().user().name();
    logDenial(client, new DenialLog.Event(denial.reason().text(), context, denial.object(), user));
  }

  void logAuthFailure(ClientState client, String command, String user) {
    logDenial(client, new DenialLog.Event("auth", client.context(), command, user));
  }

  void logCertificateFailure(ClientState client, String user) {
    logDenial(client, new DenialLog.Event(DenialLog.CERTIFICATE, client.context(), "", user));
  }

  private void logDenial(ClientState client, DenialLog.Event event) {
    log.add(event, ClientLine.of(client, clientsMs.getAsLong()).strip(), wallMs.getAsLong());
  }
}
