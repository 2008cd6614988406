package io.vedette.protocol.reads;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;
import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import java.util.Map;

/**
 * The directives that decide where a proxy sends reads, as a master reports them.
 *
 * @param database {@code read-from}
 * @param users {@code read-from-users}
 * @param maxStalenessMs {@code read-max-staleness-ms}; 0 for no limit
 * @param confirmsReads {@code confirm-reads}
 * @param confirmPolicy {@code confirm-writes}
 */
public record ReadSettings(
    ReadFrom database,
    Map<String, ReadFrom> users,
    long maxStalenessMs,
    boolean confirmsReads,
    ConfirmPolicy confirmPolicy) {
  /** The type of {@code read-from-users}. */
  public static final UserPoliciesType<ReadFrom> USERS_TYPE =
      new UserPoliciesType<>(ReadFrom::of, ReadFrom::word, ReadFrom.WORDS);

  private static final int USERS_INDEX = 4;

  /** Parses the result of {@link #toText}. */
  public static ReadSettings parse(String text) {
    List<String> words = List.of(text.split(" "));
    try {
      return new ReadSettings(
          ReadFrom.of(words.get(0)).orElseThrow(),
          USERS_TYPE.parse(words.subList(USERS_INDEX, words.size()), Map.of()),
          Long.parseLong(words.get(1)),
          Boolean.parseBoolean(words.get(2)),
          ConfirmPolicy.of(words.get(3)).orElseThrow());
    } catch (InvalidValueException e) {
      throw new IllegalArgumentException("invalid read settings: " + text, e);
    }
  }

  /** Returns the form in which a master sends the settings to a proxy. */
  public String toText() {
    return String.join(
        " ",
        database.word(),
        Long.toString(maxStalenessMs),
        Boolean.toString(confirmsReads),
        confirmPolicy.word(),
        String.join(" ", USERS_TYPE.format(users)));
  }

  /** Returns the value for a user's connections that have not chosen their own. */
  public ReadFrom of(String user) {
    return users.getOrDefault(user, database);
  }

  /** Whether any user's mode differs from that in earlier settings, or in the defaults if null. */
  public boolean changesModesOf(ReadSettings before) {
    return before == null
        ? database != ReadFrom.MASTER || !users.isEmpty()
        : database != before.database || !users.equals(before.users);
  }

  /**
   * Returns whether a client may read from the replicas that are voters. With {@code
   * confirm-reads}, reads must not see unconfirmed writes, so the policy must count a write as
   * confirmed once the master and any one of these replicas have it in memory.
   *
   * @param clientPolicy the policy of the connection or its user; null for none
   */
  public boolean allowsReplicas(ConfirmPolicy clientPolicy, Shard shard) {
    return !confirmsReads
        || isMetByAnyVoter(confirmPolicy, shard)
            && (clientPolicy == null || isMetByAnyVoter(clientPolicy, shard));
  }

  private static boolean isMetByAnyVoter(ConfirmPolicy policy, Shard shard) {
    Voters voters = shard.voters();
    // Masters report in-sync as majority, which also counts the members that are out of sync.
    int members = voters.current().size() + voters.outOfSync().size();
    return policy == ConfirmPolicy.NO
        || !policy.wantsDisk() && !voters.isChanging() && policy.replicas(members) <= 1;
  }
}
