package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * An immutable ACL user. Applying rules creates a new instance.
 *
 * @param selectors the user's permissions; the first is the root selector, and the others are those
 *     written in parentheses
 */
public record User(
    String name,
    boolean enabled,
    boolean needsNoPassword,
    boolean skipsSanitizing,
    List<PasswordHash> passwords,
    List<AclSelector> selectors) {
  /** The user of a connection that has not authenticated. */
  public static final String DEFAULT = "default";

  public User {
    passwords = List.copyOf(passwords);
    selectors = List.copyOf(selectors);
  }

  /** A user that may do nothing: disabled, without passwords, keys and commands. */
  public static User create(String name, boolean allChannels) {
    AclSelectorRules none = new AclSelectorRules();
    none.channels(allChannels);
    return new User(name, false, false, false, List.of(), List.of(new AclSelector(none)));
  }

  /** Whether the user has all permissions, so that checks can be skipped. */
  public boolean isUnlimited() {
    return selectors.getFirst().isUnlimited();
  }

  /** Whether diagnostics may show key names and arguments, as {@code SLOWLOG GET} does. */
  public boolean maySeeKeys() {
    CommandBatch batch = new CommandBatch();
    batch.add("SLOWLOG".getBytes(StandardCharsets.US_ASCII));
    batch.add("GET".getBytes(StandardCharsets.US_ASCII));
    batch.complete();
    return isUnlimited()
        || denial(CommandTable.standard().find("slowlog|get"), batch, 0, 0) == null;
  }

  /** Checks a password in constant time. */
  public boolean accepts(PasswordHash password) {
    boolean found = false;
    for (PasswordHash each : passwords) {
      found |= MessageDigest.isEqual(each.bytes(), password.bytes());
    }
    return enabled & (needsNoPassword | found);
  }

  /** Returns why the user may not run a command in a database; null if it is allowed. */
  public AclDenial denial(CommandSpec spec, CommandBatch batch, int command, int database) {
    AclDenial nearest = null;
    for (AclSelector selector : selectors) {
      AclDenial denial = selector.denial(spec, batch, command, database);
      if (denial == null) {
        return null;
      }
      if (nearest == null || denial.isMoreRelevantThan(nearest)) {
        nearest = denial;
      }
    }
    return nearest;
  }

  /** Whether the command may read any undeclared key, as SORT's BY and GET require. */
  public boolean readsAllKeys(CommandSpec spec, CommandBatch batch, int command, int database) {
    return selectors.stream()
        .anyMatch(each ->
            each.allowsAllKeys(KeyAccess.READ)
                && each.denial(spec, batch, command, database) == null);
  }

  /** Whether the command may read all keys of all databases, as a snapshot does. */
  public boolean readsAllData(CommandSpec spec, CommandBatch batch, int command) {
    return selectors.stream()
        .anyMatch(each ->
            each.allowsAllKeys(KeyAccess.READ)
                && each.databaseRule().isEmpty()
                && each.denial(spec, batch, command, 0) == null);
  }

  /** Whether the user may stay subscribed to a channel or pattern. */
  public boolean allowsChannel(String channel, boolean isPattern) {
    return selectors.stream().anyMatch(each -> each.allowsChannel(channel, isPattern));
  }

  /**
   * Returns the user's line for ACL files and {@code ACL LIST}, without {@code user} and the name.
   */
  public String rules() {
    StringBuilder line = new StringBuilder(String.join(" ", flags()));
    for (PasswordHash password : passwords) {
      line.append(" #").append(password);
    }
    return line.append(' ').append(rights()).toString();
  }

  /** Returns only the permission rules, without flags and passwords. */
  public String rights() {
    return rightsWith("");
  }

  /** Like {@link #rights}, but no selector permits a write command. */
  public String readOnlyRights() {
    return rightsWith(" -@write");
  }

  private String rightsWith(String suffix) {
    StringBuilder line = new StringBuilder(selectors.getFirst().rules()).append(suffix);
    for (AclSelector each : selectors.subList(1, selectors.size())) {
      line.append(" (").append(each.rules()).append(suffix).append(')');
    }
    return line.toString();
  }

  /** Returns the user-level flags for {@code ACL GETUSER}. */
  public List<String> flags() {
    String state = enabled ? "on" : "off";
    String payload = skipsSanitizing ? "skip-sanitize-payload" : "sanitize-payload";
    return needsNoPassword ? List.of(state, "nopass", payload) : List.of(state, payload);
  }
}
