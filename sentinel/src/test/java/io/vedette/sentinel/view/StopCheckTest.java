package io.vedette.sentinel.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopCheckTest {
  private final StopCheck check = new StopCheck(new Endpoint("sentinel-0", 7200));

  private static Endpoint control(int member) {
    return new Endpoint("node-" + member, 7100);
  }

  /**
   * @param health one character per member: + if it is healthy, and - if not
   */
  private static StopCheck.Group group(String name, String health) {
    return new StopCheck.Group(
        name,
        IntStream.range(0, health.length())
            .mapToObj(i -> new StopCheck.Member("node-" + i, control(i), health.charAt(i) == '+'))
            .toList());
  }

  private boolean mayStop(int member, String health, long nowMs) {
    return check.refusal(List.of(group("shard-0", health)), control(member), nowMs).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "+,true",
    "++,true",
    "+-,false",
    "+++,true",
    "++-,false",
    "+--,false",
    "-+-,true",
    "+++-,false",
    "++++-,true",
    "+++--,false"
  })
  void aHealthyMemberWaitsIfAnotherIsMissingAndNoMajorityWouldRemain(
      String health, boolean expected) {
    assertThat(mayStop(0, health, 0)).isEqualTo(expected);
  }

  @Test
  void theObjectionNamesTheGroupAndItsMissingMembers() {
    List<StopCheck.Group> groups = List.of(group("shard-0", "+++"), group("shard-1", "+--"));
    assertThat(check.refusal(groups, control(0), 0).orElseThrow().reason())
        .contains("shard-1", "node-1, node-2");
    assertThat(check.refusal(groups, control(7), 0)).isEmpty();
  }

  @Test
  void aRolloutPausesWhileAMemberIsUnhealthy() {
    assertThat(mayStop(2, "+++", 0)).isTrue();
    assertThat(mayStop(1, "-++", StopCheck.WINDOW_MS + 1)).isFalse();
    assertThat(mayStop(1, "+++", 600_000)).isTrue();
  }

  @Test
  void aRolloutWaitsForAMemberThatWasJustEvicted() {
    assertThat(mayStop(0, "+++", 0)).isTrue();
    assertThat(mayStop(2, "-++", 1_000)).isFalse();
  }

  @Test
  void theLastHealthyCopyMayNotStopWhenAnUnhealthyMemberRestarts() {
    assertThat(mayStop(2, "--+", 0)).isFalse();
    assertThat(mayStop(0, "--+", 100)).isTrue();
    assertThat(mayStop(2, "--+", 200)).isFalse();
  }

  @Test
  void aWholeGroupStopsEvenIfItsMembersAskAtDifferentTimes() {
    assertThat(mayStop(0, "+++", 0)).isTrue();
    assertThat(mayStop(1, "-++", 3_000)).isFalse();
    assertThat(mayStop(2, "-++", 4_000)).isTrue();
    assertThat(mayStop(1, "-+-", 7_000)).isTrue();
  }

  @Test
  void aMemberBlockedDuringARolloutStaysBlockedDuringTheRollback() {
    for (long nowMs = 0; nowMs < 100_000; nowMs += 1_000) {
      assertThat(mayStop(1, "-++", nowMs)).isFalse();
      if (nowMs > 20_000) {
        assertThat(mayStop(2, "-++", nowMs)).isFalse();
      }
    }
  }

  @Test
  void theLastHealthyCopyMayNotStopAfterAnEarlierMemberEviction() {
    assertThat(mayStop(0, "++", 0)).isTrue();
    assertThat(mayStop(1, "-+", StopCheck.WINDOW_MS + 1)).isFalse();
  }

  @Test
  void onlyOneOfTwoHealthyMembersMayStop() {
    assertThat(mayStop(1, "+++", 0)).isTrue();
    assertThat(mayStop(0, "+++", 1)).isFalse();
    assertThat(mayStop(0, "+-+", 4_000)).isFalse();
    assertThat(mayStop(0, "+++", 8_000)).isTrue();
  }

  @Test
  void aSplitVoteEndsInFavorOfTheLowestAddress() {
    assertThat(mayStop(1, "+++", 0)).isTrue();
    assertThat(mayStop(0, "+++", 1)).isFalse();
    assertThat(mayStop(1, "+++", 500)).isFalse();
    assertThat(mayStop(0, "+++", 501)).isTrue();
    assertThat(mayStop(1, "+++", 1_000)).isFalse();
    assertThat(mayStop(0, "+++", 1_001)).isTrue();
  }

  @Test
  void aWholeHealthyGroupStopsDespiteAGrant() {
    assertThat(mayStop(0, "+++", 0)).isTrue();
    assertThat(mayStop(1, "+++", 1)).isFalse();
    assertThat(mayStop(2, "+++", 2)).isTrue();
    assertThat(mayStop(1, "+++", 500)).isTrue();
  }

  @Test
  void aGrantLastsOnlyWhileItsHolderRenewsIt() {
    assertThat(mayStop(1, "+++", 0)).isTrue();
    check.renewGrant(control(1), 90_000);
    assertThat(mayStop(0, "+++", 90_000 + StopGrants.LEASE_MS)).isFalse();
    assertThat(mayStop(0, "+++", 90_001 + StopGrants.LEASE_MS)).isTrue();
  }

  @Test
  void aGrantDoesNotDelayOtherGroups() {
    check.renewGrant(control(7), 0);
    assertThat(mayStop(0, "+++", 1)).isTrue();
  }
}
