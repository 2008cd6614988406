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
  private String name = "";
  private Optional<Endpoint> told = Optional.empty();

  AdvertisedProxy(String database) {
    this.database = database;
  }

  /** The present one, alive or not; empty before the first. */
  Optional<Member> member(Members members) {
    return members.proxies().stream()
        .filter(proxy -> proxy.announce().name().equals(name))
        .findFirst();
  }

  void tick(Members members, long nowMs, Outbox out) {
    if (member(members).filter(proxy -> proxy.isFresh(nowMs)).isEmpty()) {
      members.proxies().stream()
          .filter(proxy -> proxy.isFresh(nowMs))
          .findFirst()
          .ifPresent(proxy -> name = proxy.announce().name());
    }
    Optional<Endpoint> now = member(members).map(proxy -> address(proxy.announce()));
    if (!now.equals(told)) {
      if (told.isPresent() && now.isPresent()) {
        out.emit("+switch-master", MemberNames.move(database, told.get(), now.get()));
      }
      told = now;
    }
  }

  private static Endpoint address(Announce proxy) {
    return new Endpoint(proxy.host(), proxy.port());
  }
}
