package io.vedette.store.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoubleTextTest {
  @ParameterizedTest
  @CsvSource({
    "0.1, 0.1",
    "-0.1, -0.1",
    "-0.0, -0",
    "3.0, 3",
    "1e17, 100000000000000000",
    "1e21, 1e+21",
    "1.5e300, 1.5e+300",
    "1e-7, 1e-7",
    "0.001234567891, 0.001234567891",
    "0.00001234567891, 1.234567891e-5",
    "1234.56789012345, 1234.56789012345",
    "12345.6789012345, 1.23456789012345e+4",
    "Infinity, inf",
    "-Infinity, -inf",
    "NaN, nan",
  })
  void writesTheShortestDigits(double number, String text) {
    assertThat(DoubleText.of(number)).isEqualTo(text);
  }

  @Test
  void formattedDoublesRoundTrip() {
    long seed = Seeds.one();
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      double number = Double.longBitsToDouble(random.nextLong());
      if (Double.isFinite(number)) {
        assertThat(Double.parseDouble(DoubleText.of(number))).as("seed %d", seed).isEqualTo(number);
      }
    }
  }
}
