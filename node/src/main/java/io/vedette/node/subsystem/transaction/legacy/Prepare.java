package io.vedette.node.subsystem.transaction.legacy;

import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The message by which a coordinator of release 0.5 locks keys.
 *
 * @param scope the whole lock, also when it is extended
 * @param ship the keys whose values the coordinator needs; true where the type is enough
 * @param redirectAboveBytes the size of those values above which the participant should coordinate
 *     instead; if negative, the size of the commit for which it must reserve memory
 */
record Prepare(
    LockScope scope,
    Locking locking,
    ConfirmPolicy policy,
    Map<DatabaseKey, Boolean> ship,
    long redirectAboveBytes,
    String watchToken,
    int handovers,
    List<Query> queries) {

  /** How the participant acquires its lock. Only {@link #WAIT} waits for a conflicting lock. */
  enum Locking {
    WAIT,
    TRY,
    EXTEND
  }

  /**
   * Asks for the keys of a database.
   *
   * @param pattern selects the keys to list; null to count all keys instead
   */
  record Query(int database, String pattern) {}

  PeerMessage toMessage(String id) {
    RespArrayBuilder out = new RespArrayBuilder().add(id).add("prepare");
    out.addList(scope.keys())
        .add(scope.isExclusive())
        .add(locking.name())
        .add(policy.name())
        .add(ship.size());
    ship.forEach((key, isType) -> out.add(key.database()).add(key.name()).add(isType));
    out.add(redirectAboveBytes).add(watchToken).add(handovers);
    queries.forEach(
        query -> out.add(query.database).addList(Stream.ofNullable(query.pattern).toList()));
    return PeerMessage.decode(RespArrayBuilder.Reader.of(out.toBytes()));
  }

  static Prepare read(RespArrayBuilder.Reader in) {
    LockScope scope = new LockScope(new LinkedHashSet<>(in.list()), in.flag());
    Locking locking = Locking.valueOf(in.text());
    ConfirmPolicy policy = ConfirmPolicy.valueOf(in.text());
    Map<DatabaseKey, Boolean> ship = new LinkedHashMap<>();
    for (int count = in.integer(); count > 0; count--) {
      ship.put(new DatabaseKey(in.integer(), in.text()), in.flag());
    }
    Prepare prepare =
        new Prepare(
            scope, locking, policy, ship, in.number(), in.text(), in.integer(), new ArrayList<>());
    while (in.hasNextElement()) {
      prepare.queries.add(new Query(in.integer(), in.list().stream().findFirst().orElse(null)));
    }
    return prepare;
  }
}
