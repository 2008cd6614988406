package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;

/**
 * The reason why an ACL check rejected a command.
 *
 * @param object the command name, key or channel that the user may not access
 * @param argument the index of that argument in the command
 */
public record AclDenial(Reason reason, CommandSpec spec, String object, int argument) {
  /** What was refused, in the order in which one reason counts more than another. */
  public enum Reason {
    COMMAND("command"),
    KEY("key"),
    CHANNEL("channel");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** As {@code ACL LOG} writes it. */
    public String text() {
      return text;
    }
  }

  /** Whether it tells better than another why nothing allows a command: that one came further. */
  boolean isNearerThan(AclDenial other) {
    int byReason = reason.compareTo(other.reason);
    return byReason > 0 || byReason == 0 && argument > other.argument;
  }

  /** What {@code ACL DRYRUN} answers. */
  public String toAdministrator(String user) {
    return switch (reason) {
      case COMMAND -> noCommand(user);
      case KEY, CHANNEL ->
          "User " + user + " has no permissions to access the '" + object + "' " + reason.text();
    };
  }

  /** What the client hears, which does not repeat the names that it sent. */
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
