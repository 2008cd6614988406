package io.vedette.sentinel.monitor;

import static io.vedette.control.MemberState.JOINING;
import static io.vedette.control.MemberState.LEFT;
import static io.vedette.control.MemberState.MEMBER;
import static io.vedette.control.MemberState.MISSING;
import static io.vedette.control.MemberState.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.MemberAttributes;
import io.vedette.control.MemberState;
import io.vedette.control.MembershipEvent;
import io.vedette.control.message.Announce;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.effect.SentinelEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembersTest {
  /** A proxy that keeps running, so that the others can be forgotten. */
  private static final int SPARE = 999;

  private final Members members = new Members();
  private long nowMs;

  private void heartbeat(int proxy, long incarnation) {
    members.onAnnounce(
        new Announce(
            new Endpoint("h", proxy),
            "db",
            Role.PROXY,
            "p" + proxy,
            incarnation,
            "h",
            6000 + proxy,
            1,
            Topology.none().version()),
        nowMs);
    members.forgetRemoved(nowMs);
  }

  private void event(int proxy, long uid, long incarnation, MemberState state) {
    MemberAttributes attributes =
        new MemberAttributes("p" + proxy, List.of(Role.PROXY), "", incarnation);
    members.onEvent(
        new MembershipEvent.Changed(new Endpoint("h", proxy), uid, attributes, "1", state), nowMs);
    members.forgetRemoved(nowMs);
  }

  private KnownMember member() {
    return members.membership(new Endpoint("h", 1)).orElseThrow();
  }

  private List<Members.Member> proxies() {
    return members.proxies().stream().filter(it -> it.announce().from().port() != SPARE).toList();
  }

  @Test
  void theLastProxyStaysListedUntilAnotherRuns() {
    heartbeat(1, 10);
    event(1, 7, 10L, LEFT);
    assertThat(proxies()).singleElement().matches(it -> !it.isFresh(nowMs));
    heartbeat(SPARE, 1);
    assertThat(proxies()).isEmpty();
  }

  @Test
  void aProxyThatLeftIsForgottenDespiteLateHeartbeatsAndGossip() {
    heartbeat(SPARE, 1);
    heartbeat(1, 10);
    event(1, 7, 10L, MEMBER);
    event(1, 7, 10L, LEFT);
    assertThat(proxies()).isEmpty();
    event(1, 7, 10L, UNREACHABLE);
    event(1, 7, 10L, MISSING);
    heartbeat(1, 10);
    assertThat(proxies()).isEmpty();
    assertThat(member().state()).isEqualTo(LEFT);
  }

  @Test
  void eachProcessThatLeavesBeforeItHasJoinedIsForgotten() {
    heartbeat(SPARE, 1);
    for (long incarnation = 10; incarnation < 13; incarnation++) {
      heartbeat(1, incarnation);
      assertThat(proxies()).hasSize(1);
      event(1, 0, incarnation, LEFT);
      assertThat(proxies()).isEmpty();
    }
  }

  @Test
  void lateEventsOfAnEarlierProcessDoNotAffectItsSuccessor() {
    heartbeat(SPARE, 1);
    event(1, 7, 10L, MEMBER);
    heartbeat(1, 11);
    event(1, 7, 10L, LEFT);
    assertThat(proxies()).singleElement().matches(it -> it.isFresh(nowMs));
    assertThat(members.membership(members.proxy("p1").orElseThrow())).isEmpty();
    event(1, 8, 11L, JOINING);
    event(1, 7, 10L, MISSING);
    assertThat(member().state()).isEqualTo(JOINING);
  }

  @Test
  void aSilentProcessIsForgottenOnlyWhenItIsAlsoRemoved() {
    heartbeat(SPARE, 1);
    for (int proxy = 1; proxy <= 2; proxy++) {
      heartbeat(proxy, 10);
      event(proxy, 7, 10L, MEMBER);
    }
    event(1, 7, 10L, MISSING);
    assertThat(proxies()).hasSize(2);
    nowMs += Members.FRESH_MS;
    heartbeat(SPARE, 1);
    event(2, 7, 10L, UNREACHABLE);
    assertThat(proxies()).extracting(it -> it.announce().name()).containsExactly("p2");
  }

  @Test
  void aRepeatedEventKeepsTheStateTimestampAndAResetClearsMembership() {
    event(1, 7, 10L, MEMBER);
    nowMs = 5;
    event(1, 7, 10L, MEMBER);
    assertThat(member().sinceMs()).isZero();
    members.onEvent(new MembershipEvent.Reset(), nowMs);
    assertThat(members.membership()).isEmpty();
  }

  @Test
  void onlyTheOldestFormerMembersAreDropped() {
    event(1, 7, 10L, MEMBER);
    for (int proxy = 2; proxy <= Members.MAX_REMOVED + 2; proxy++) {
      event(proxy, 7, 10L, MEMBER);
      event(proxy, 7, 10L, MISSING);
    }
    assertThat(members.membership())
        .hasSize(Members.MAX_REMOVED + 1)
        .extracting(it -> it.control().port())
        .contains(1)
        .doesNotContain(2);
  }

  @Test
  void publishesSwitchMasterAsSoonAsTheAdvertisedProxyLeaves() {
    AdvertisedProxy advertised = new AdvertisedProxy("db", members, nowMs);
    Outbox out = new Outbox();
    heartbeat(1, 10);
    heartbeat(2, 20);
    advertised.update(List.of(), true, nowMs, out);
    event(1, 0, 10L, LEFT);
    advertised.update(List.of(), true, nowMs, out);
    event(2, 0, 20L, LEFT);
    advertised.update(List.of(), true, nowMs, out);
    assertThat(out.drain())
        .containsExactly(new Effect.Emit(new SentinelEvent("+switch-master", "db h 6001 h 6002")));
    assertThat(advertised.address()).contains(new Endpoint("h", 6002));
    assertThat(advertised.isDown()).isTrue();
  }

  @Test
  void afterAPauseTheAdvertisedProxyHasTimeToBeHeardAgain() {
    AdvertisedProxy advertised = new AdvertisedProxy("db", members, nowMs);
    Outbox out = new Outbox();
    heartbeat(2, 20);
    advertised.update(List.of(), true, nowMs, out);
    for (nowMs = 10_000; nowMs < 10_000 + Members.FRESH_MS; nowMs += 100) {
      heartbeat(1, 10);
      advertised.update(List.of(), true, nowMs, out);
      assertThat(advertised.address()).contains(new Endpoint("h", 6002));
    }
    advertised.update(List.of(), true, nowMs, out);
    assertThat(advertised.address()).contains(new Endpoint("h", 6001));
  }
}
