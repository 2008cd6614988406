package io.vedette.auth.login;

import io.vedette.auth.acl.Users;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ErrorReply;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements the {@code CLIENT} subcommands that shard copies, proxies and sentinels have in
 * common, such as {@code LIST}, {@code KILL} and {@code SETNAME}.
 */
public final class ClientReplies {
  /** A connection keeps its names, and no memory limit counts them. */
  private static final int MAX_NAME_BYTES = 16 * 1024;

  /** The subcommands that are answered here. */
  public static final List<String> NAMES =
      List.of(
          "capa",
          "getname",
          "id",
          "info",
          "kill",
          "list",
          "maint_notifications",
          "no-evict",
          "setinfo",
          "setname");

  /** The CLIENT CONFIRM value that selects the policy of the user or the database. */
  private static final String DEFAULT_POLICY = "default";

  /** The address formats that clients can request. All work, because addresses never change. */
  private static final List<String> ENDPOINT_TYPES =
      List.of("INTERNAL-IP", "INTERNAL-FQDN", "EXTERNAL-IP", "EXTERNAL-FQDN", "NONE");

  /** The connections of a port. */
  public interface Port {
    /** Returns all clients, ordered by ID. */
    Collection<? extends ClientState> clients();

    /** Closes a connection at once. */
    void close(ClientState client);

    /** Closes the calling client's connection after the reply. */
    void closeAfterReply(ClientState client);
  }

  private final Users users;

  public ClientReplies(Users users) {
    this.users = users;
  }

  /**
   * Handles one of the {@link #NAMES}.
   *
   * @param nowMs by the clock of {@link ClientState#connectedAtMs}
   * @return false for any other subcommand
   * @throws ErrorReply to reply with an error
   */
  public boolean answer(Request x, ClientState me, Port port, long nowMs) {
    switch (x.spec().ownName()) {
      case "capa" -> declareCapabilities(x, me);
      case "getname" -> getName(x, me);
      case "id" -> x.reply().integer(me.id());
      case "info" -> x.reply().verbatim(ClientLine.of(me, nowMs));
      case "kill" -> kill(x, me, port, nowMs);
      case "list" -> list(x, me, port, nowMs);
      case "maint_notifications" -> maintenance(x, me);
      case "no-evict" -> noEvict(x, me);
      case "setinfo" -> setInfo(x, me);
      case "setname" -> {
        me.name(name(x, 2, "Client names"));
        x.reply().ok();
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Handles CLIENT CONFIRM on ports that accept writes.
   *
   * @param choose receives the client's policy, or null for the default
   * @throws ErrorReply to reply with an error
   */
  public static void confirm(Request x, ClientState me, Consumer<ConfirmPolicy> choose) {
    if (x.argumentCount() > 3) {
      throw x.subcommandSyntax();
    }
    if (x.argumentCount() == 2) {
      x.reply().bulk(me.confirmedBy() == null ? DEFAULT_POLICY : me.confirmedBy().word());
      return;
    }
    choose.accept(
        x.is(2, DEFAULT_POLICY)
            ? null
            : ConfirmPolicy.of(x.text(2))
                .orElseThrow(() ->
                    new ErrorReply(
                        "ERR CLIENT CONFIRM argument must be one of the following: "
                            + DEFAULT_POLICY
                            + ", "
                            + ConfirmPolicy.words())));
    x.reply().ok();
  }

  /** Unknown capabilities are ignored, so that a client can declare them to any server. */
  private static void declareCapabilities(Request x, ClientState me) {
    for (int i = 2; i < x.argumentCount(); i++) {
      me.acceptsRedirects |= x.is(i, "REDIRECT");
    }
    x.reply().ok();
  }

  private static void getName(Request x, ClientState me) {
    if (me.name().isEmpty()) {
      x.reply().nullBulk();
    } else {
      x.reply().bulk(me.name());
    }
  }

  /**
   * Parses a name. It must be printable ASCII without spaces, to keep CLIENT LIST parsable.
   *
   * @param what describes the name in the error message
   */
  static String name(Request x, int argument, String what) {
    if (x.batch().length(x.command(), argument) > MAX_NAME_BYTES) {
      throw new ErrorReply("ERR " + what + " cannot be longer than " + MAX_NAME_BYTES + " bytes.");
    }
    String name = x.latin1(argument);
    if (!name.chars().allMatch(c -> c >= '!' && c <= '~')) {
      throw new ErrorReply(
          "ERR " + what + " cannot contain spaces, newlines or special characters.");
    }
    return name;
  }

  private static void setInfo(Request x, ClientState me) {
    if (x.is(2, "LIB-NAME")) {
      me.libraryName(name(x, 3, x.text(2)));
    } else if (x.is(2, "LIB-VER")) {
      me.libraryVersion(name(x, 3, x.text(2)));
    } else {
      throw new ErrorReply("ERR Unrecognized option '" + x.text(2) + "'");
    }
    x.reply().ok();
  }

  private static boolean isOn(Request x) {
    if (!x.is(2, "ON") && !x.is(2, "OFF")) {
      throw Request.SYNTAX;
    }
    return x.is(2, "ON");
  }

  private static void noEvict(Request x, ClientState me) {
    me.evictable(!isOn(x));
    x.reply().ok();
  }

  private static void maintenance(Request x, ClientState me) {
    boolean hasType =
        x.argumentCount() == 5
            && x.is(3, "MOVING-ENDPOINT-TYPE")
            && ENDPOINT_TYPES.stream().anyMatch(type -> x.is(4, type));
    if (x.argumentCount() > 3 && !hasType) {
      throw Request.SYNTAX;
    }
    me.wantsMaintenanceNotices(isOn(x));
    x.reply().ok();
  }

  private void list(Request x, ClientState me, Port port, long nowMs) {
    StringBuilder lines = new StringBuilder();
    port.clients().stream()
        .filter(ClientListFilter.parse(x, me, users, nowMs))
        .forEach(client -> lines.append(ClientLine.of(client, nowMs)));
    x.reply().verbatim(lines.toString());
  }

  /** Handles CLIENT KILL with a single address or with filters. */
  private void kill(Request x, ClientState me, Port port, long nowMs) {
    if (x.argumentCount() == 3) {
      String address = x.text(2);
      ClientState victim =
          port.clients().stream()
              .filter(client -> client.remoteAddress().equals(address))
              .findFirst()
              .orElseThrow(() -> new ErrorReply("ERR No such client"));
      close(victim, me, port);
      x.reply().ok();
      return;
    }
    List<? extends ClientState> victims =
        port.clients().stream().filter(ClientListFilter.parse(x, me, users, nowMs)).toList();
    victims.forEach(victim -> close(victim, me, port));
    x.reply().integer(victims.size());
  }

  private static void close(ClientState victim, ClientState me, Port port) {
    if (victim == me) {
      port.closeAfterReply(me);
    } else {
      port.close(victim);
    }
  }
}
