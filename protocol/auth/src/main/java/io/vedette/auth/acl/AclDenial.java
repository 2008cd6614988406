package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;

/**
 * The reason why an ACL check rejected a command.
 *
 * @param object the database, command name, key or channel that the user may not access
 * @param argument the index of that argument in the command
 */
public record AclDenial(Reason reason, CommandSpec spec, String object, int argument) {
  /** The kind of denial, in ascending order of precedence. */
  public enum Reason {
    DATABASE("database"),
    COMMAND("command"),
    KEY("key"),
    CHANNEL("channel");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** Returns the name used in {@code ACL LOG}. */
    public String text() {
      return text;
    }
  }

  /** Whether this denial comes from a later check than the other, and so is more relevant. */
  boolean isMoreRelevantThan(AclDenial other) {
    int byReason = reason.compareTo(other.reason);
    return byReason > 0 || byReason == 0 && argument > other.argument;
  }

  /** Returns the reply of {@code ACL DRYRUN}. */
  public String toAdministrator(String user) {
    return switch (reason) {
      case DATABASE -> "User " + user + " has no permissions to access database " + object;
      case COMMAND -> noCommand(user);
      case KEY, CHANNEL ->
          "User " + user + " has no permissions to access the '" + object + "' " + reason.text();
    };
  }

  /** Returns the refusal that the client gets. */
  public Refusal toRefusal(String user) {
    return Refusal.of(ErrorCode.NOPERM, clientReason(user));
  }

  /** Returns the reason that the client may see, which names no key or channel. */
  public String clientReason(String user) {
    return switch (reason) {
      case COMMAND -> noCommand(user);
      case DATABASE -> "No permissions to access database";
      case KEY -> "No permissions to access a key";
      case CHANNEL -> "No permissions to access a channel";
    };
  }

  private String noCommand(String user) {
    return "User " + user + " has no permissions to run the '" + spec.name() + "' command";
  }
}
