package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.KnownMember.State;
import io.vedette.protocol.topology.Endpoint;
import org.junit.jupiter.api.Test;

class MemberHistoryTest {
  private static final Endpoint NODE = new Endpoint("10.0.0.1", 7000);

  private final MemberHistory history = new MemberHistory();

  private void join(long uid, long nowMs) {
    history.onMember(NODE, uid, "node-1", "1.0", true, nowMs);
    history.onMember(NODE, uid, "node-1", "1.0", false, nowMs);
  }

  private void assertState(State state, long sinceMs) {
    KnownMember member = history.all().get(NODE);
    assertThat(member.state()).isEqualTo(state);
    assertThat(member.sinceMs()).isEqualTo(sinceMs);
  }

  @Test
  void tellsWhoLeftInOrderFromWhoIsMissing() {
    join(1, 10);
    assertState(State.MEMBER, 10);
    history.onReachable(NODE, 1, false, 20);
    history.onMember(NODE, 1, "node-1", "1.0", false, 25);
    assertState(State.UNREACHABLE, 20);
    history.onGone(NODE, 1, 30);
    assertState(State.MISSING, 30);
    join(2, 40);
    history.onLeaving(NODE, 2, 50);
    history.onReachable(NODE, 2, false, 60);
    history.onGone(NODE, 2, 70);
    assertState(State.LEFT, 70);
  }

  @Test
  void whoeverSaysFarewellHasLeftAtOnce() {
    join(1, 10);
    history.onHandoff(NODE, 1, 20);
    history.onMember(NODE, 1, "node-1", "1.0", false, 30);
    history.onReachable(NODE, 1, false, 40);
    history.onLeaving(NODE, 1, 50);
    history.onGone(NODE, 1, 60);
    assertState(State.LEFT, 20);
  }

  @Test
  void whatConcernsAnEarlierIncarnationChangesNothing() {
    join(1, 10);
    join(2, 20);
    history.onReachable(NODE, 1, false, 30);
    history.onGone(NODE, 1, 30);
    assertState(State.MEMBER, 20);
  }

  @Test
  void forgetsTheFirstOfThoseWhoAreGone() {
    join(0, 0);
    for (int i = 1; i <= MemberHistory.MAX_GONE + 1; i++) {
      Endpoint other = new Endpoint("10.0.0.2", i);
      history.onMember(other, i, "node-" + i, "1.0", false, i);
      history.onGone(other, i, i);
    }
    assertThat(history.all())
        .hasSize(MemberHistory.MAX_GONE + 1)
        .containsKey(NODE)
        .doesNotContainKey(new Endpoint("10.0.0.2", 1));
  }
}
