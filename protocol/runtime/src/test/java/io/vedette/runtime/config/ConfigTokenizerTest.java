package io.vedette.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.Test;

class ConfigTokenizerTest {
  @Test
  void argumentsAreSeparatedByWhitespace() {
    assertThat(ConfigTokenizer.split(" a\tb  c ")).contains(List.of("a", "b", "c"));
    assertThat(ConfigTokenizer.split("  ")).contains(List.of());
  }

  @Test
  void doubleQuotesTakeEscapes() {
    assertThat(ConfigTokenizer.split("x \"a b\\n\\x41\\\"\\q\\xZZ\""))
        .contains(List.of("x", "a b\nA\"qxZZ"));
  }

  @Test
  void theOnlyEscapeInsideSingleQuotesIsAnEscapedQuote() {
    assertThat(ConfigTokenizer.split("'a\\n\\'b'")).contains(List.of("a\\n'b"));
  }

  @Test
  void aQuoteMayOpenInsideAnArgumentButMustCloseAtItsEnd() {
    assertThat(ConfigTokenizer.split("a\"b c\"")).contains(List.of("ab c"));
    assertThat(ConfigTokenizer.split("\"a\"b")).isEmpty();
    assertThat(ConfigTokenizer.split("\"a")).isEmpty();
    assertThat(ConfigTokenizer.split("'a")).isEmpty();
  }

  @Property
  void quotedArgumentsRoundTrip(@ForAll @CharRange(from = 0, to = 255) String word) {
    assertThat(ConfigTokenizer.split("name " + ConfigTokenizer.quoteIfNeeded(word)))
        .contains(List.of("name", word));
  }
}
