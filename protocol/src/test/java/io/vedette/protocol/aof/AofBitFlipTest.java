package io.vedette.protocol.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that a checksummed AOF with a flipped bit is rejected or yields the original data. */
class AofBitFlipTest {
  private static final int FLIPS = 10_000;

  @Test
  void noBitFlipInASmallFileYieldsWrongData() {
    TestIncrAof increment = TestIncrAof.random(new Random(4), 3, 120);
    byte[] file = increment.file();
    for (int bit = 0; bit < file.length * 8; bit++) {
      flipAndScan(increment, file, bit);
    }
  }

  @Test
  void randomBitFlipsInLargerFilesYieldNoWrongData() {
    long seed = Seeds.one();
    System.out.println("AofBitFlipTest: -Dvedette.seed=" + seed);
    Random random = new Random(seed);
    for (int i = 0; i < 10; i++) {
      TestIncrAof increment = TestIncrAof.random(random, 30, 1 << (3 + i));
      byte[] file = increment.file();
      for (int k = 0; k < FLIPS / 10; k++) {
        flipAndScan(increment, file, random.nextInt(file.length * 8));
      }
    }
  }

  private static void flipAndScan(TestIncrAof increment, byte[] file, int bit) {
    file[bit / 8] ^= (byte) (1 << bit % 8);
    Scan scan = Scan.of(file, file.length, 4096);
    file[bit / 8] ^= (byte) (1 << bit % 8);
    byte[] handedOut = scan.handedOut();
    assertThat(handedOut)
        .as("bit %d", bit)
        .isEqualTo(Arrays.copyOf(increment.stream(), handedOut.length));
    if (handedOut.length > 0 || scan.nextOffset >= 0) {
      assertThat(scan.firstOffset).isEqualTo(increment.startOffset());
    }
    assertThat(scan.end).as("bit %d", bit).isInstanceOf(AofScanResult.Damaged.class);
  }
}
