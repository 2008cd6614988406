package io.vedette.protocol.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DecimalTest {
  @Test
  void writesTheNumbersAroundEveryPowerOfTwoAndTen() {
    LongStream.concat(
            LongStream.iterate(1, n -> 2 * n).limit(64),
            LongStream.iterate(1, n -> 10 * n).limit(19))
        .flatMap(n -> LongStream.of(n - 1, n, n + 1, 1 - n, -n, -1 - n))
        .forEach(n -> {
          byte[] text = new byte[21];
          int end = Decimal.write(n, text, 1);
          assertThat(new String(text, 1, end - 1, StandardCharsets.US_ASCII))
              .isEqualTo(Long.toString(n));
        });
  }
}
