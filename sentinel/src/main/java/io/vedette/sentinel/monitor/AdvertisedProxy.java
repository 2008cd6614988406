package io.vedette.sentinel.monitor;

import io.vedette.control.message.Announce;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.Optional;

/**
 * Selects the proxy whose address clients receive for the database name. The selection stays the
 * same while that proxy is alive, so clients reconnect only when necessary. A change is published
 * as an event.
 */
final class AdvertisedProxy {
  private final String database;
  private Optional<Member> selected = Optional.empty();

  AdvertisedProxy(String database) {
    this.database = database;
  }

  /**
   * Returns the selected proxy; empty until one is known. The last proxy stays selected after it
   * has left, so that clients find a master that is down instead of an unknown name.
   */
  Optional<Member> member(Members members) {
    return selected.map(
        last -> members.proxy(last.announce().name()).orElseGet(last::withLeftStatus));
  }

  void tick(Members members, long nowMs, Outbox out) {
    Optional<Endpoint> before = selected.map(proxy -> address(proxy.announce()));
    Optional<Member> current = member(members);
    selected =
        current
            .filter(proxy -> proxy.isFresh(nowMs))
            .or(() -> members.proxies().stream().filter(proxy -> proxy.isFresh(nowMs)).findFirst())
            .or(() -> current);
    Optional<Endpoint> after = selected.map(proxy -> address(proxy.announce()));
    if (before.isPresent() && !after.equals(before)) {
      out.emit("+switch-master", MemberNames.move(database, before.get(), after.orElseThrow()));
    }
  }

  private static Endpoint address(Announce proxy) {
    return new Endpoint(proxy.host(), proxy.port());
  }
}
