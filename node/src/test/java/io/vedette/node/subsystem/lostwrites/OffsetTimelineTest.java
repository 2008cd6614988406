package io.vedette.node.subsystem.lostwrites;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OffsetTimelineTest {
  @Test
  void thinningKeepsTheOldestEntryThatTheLogStillHas() {
    OffsetTimeline timeline = new OffsetTimeline();
    long firstOffset = 101;
    for (long offset = 0; offset < 5_000; offset++) {
      timeline.discardBefore(offset > 200 ? firstOffset : 0);
      timeline.add(new OffsetTimeline.Moment(offset, 0, offset));
    }
    assertThat(timeline.from(firstOffset, firstOffset).getFirst().offset()).isEqualTo(firstOffset);
  }
}
