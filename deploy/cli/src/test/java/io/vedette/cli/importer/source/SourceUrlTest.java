package io.vedette.cli.importer.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.ClusterException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceUrlTest {
  private static final Optional<String> NONE = Optional.empty();

  @Test
  void parsesStandardRedisUrls() {
    assertThat(SourceUrl.parse("redis://db1"))
        .isEqualTo(new SourceUrl(List.of(new Address("db1", 6379)), Optional.empty(), false, NONE));
    assertThat(SourceUrl.parse("rediss://ann:p%40ss+w%3Ard@[::1]:7000/"))
        .isEqualTo(
            new SourceUrl(
                List.of(new Address("::1", 7000)),
                Optional.of(new Login("ann", "p@ss+w:rd")),
                true,
                NONE));
    assertThat(SourceUrl.parse("redis://:secret@[::1]").login()).contains(new Login("", "secret"));
  }

  @Test
  void parsesASentinelUrlWithAMasterName() {
    assertThat(SourceUrl.parse("redis-sentinel://s1,s2:26380/mymaster"))
        .isEqualTo(
            new SourceUrl(
                List.of(new Address("s1", 26379), new Address("s2", 26380)),
                Optional.empty(),
                false,
                Optional.of("mymaster")));
  }

  @Test
  void theErrorForAMalformedPasswordDoesNotRevealIt() {
    assertThatThrownBy(() -> SourceUrl.parse("redis://:100%secret@db1"))
        .isInstanceOf(ClusterException.class)
        .hasMessage("invalid percent-encoding in a user name or password; write % as %25")
        .hasNoCause();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db1:6379",
        "http://db1",
        "redis://",
        "redis://db1:port",
        "redis-sentinel://s1",
        "redis://db1/2"
      })
  void rejectsAnInvalidUrlWithAHint(String wrong) {
    assertThatThrownBy(() -> SourceUrl.parse(wrong))
        .isInstanceOf(ClusterException.class)
        .hasMessageMatching(
            "--from must be redis://.*|import always copies all databases; remove /2 from the URL");
  }
}
