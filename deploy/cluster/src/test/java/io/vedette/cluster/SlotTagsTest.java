package io.vedette.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotTagsTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 5_461, 16_383})
  void noRuleChangesTheSlotOfATag(int slot) {
    String tag = SlotTags.within(SlotSet.parse(slot + "-" + slot));
    byte[] key = ("drill:{" + tag + "}").getBytes(StandardCharsets.US_ASCII);

    assertThat(KeyPlacement.parse("0,1,2,3,4,5,6,7,8,9,drill:").slotOf(key)).isEqualTo(slot);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KeyPlacement.of(List.of(tag.substring(0, 1))));
  }
}
