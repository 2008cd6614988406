package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;

/**
 * The reason why an ACL check rejected a command.
 *
 * @param object the command name, key or channel that the user may not access
 * @param argument the index of that argument in the command
 */
public record AclDenial(Reason reason, CommandSpec spec, String object, int argument) {
  /** The kind of denial, in ascending order of precedence. */
  public enum Reason {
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
      case COMMAND -> noCommand(user);
      case KEY, CHANNEL ->
          "User " + user + " has no permissions to access the '" + object + "' " + reason.text();
    };
  }

  /** Returns the error for the client, which omits key and channel names. */
  public String toClient(String user) {
    return switch (reason) {
      case COMMAND -> "NOPERM " + noCommand(user);
      case KEY -> "NOPERM No permissions to access a key";
      case CHANNEL -> "NOPERM No permissions to access a channel";
    };
  }

  private String noCommand(String user) {
    return "User " + user + " has no permissions to run the '" + spec.name() + "' command";
  }
}
