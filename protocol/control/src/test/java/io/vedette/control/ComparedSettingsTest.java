package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ComparedSettingsTest {
  private final Map<String, ComparedSettings> members = new TreeMap<>();
  private long nowMs;

  private ConfigSet start(String name, String... namesAndValues) throws Exception {
    ConfigSet config =
        new ConfigSet(
            Directives.of(
                Directive.yesNo("appendonly", true),
                Directive.text("notify-keyspace-events", ""),
                Directive.text("requirepass", "secret of " + name)));
    config.change(List.of(namesAndValues), false);
    members.put(
        name,
        new ComparedSettings(config, List.of("appendonly", "notify-keyspace-events"), () -> nowMs));
    return config;
  }

  private List<String> differencesAfter(long ms) {
    nowMs += ms;
    Map<String, String> replies = new TreeMap<>();
    members.forEach((name, member) -> replies.put(name, member.encode()));
    assertThat(replies.values()).noneMatch(reply -> reply.contains("secret"));
    return Problem.sentences(ComparedSettings.compare(replies));
  }

  @Test
  void namesEachValueAndItsMembers() throws Exception {
    start("node-1");
    start("node-2", "appendonly", "no", "notify-keyspace-events", "Ex");
    start("node-3");

    assertThat(differencesAfter(ComparedSettings.SETTLE_MS))
        .containsExactly(
            "appendonly is 'no' on node-2, but 'yes' on node-1, node-3",
            "notify-keyspace-events is '' on node-1, node-3, but 'Ex' on node-2");
  }

  @Test
  void aChangeThatIsStillSpreadingIsNoDifference() throws Exception {
    ConfigSet first = start("node-1");
    ConfigSet second = start("node-2");
    assertThat(differencesAfter(ComparedSettings.SETTLE_MS)).isEmpty();

    first.change(List.of("appendonly", "no"), false);
    assertThat(differencesAfter(1_000)).isEmpty();
    second.change(List.of("appendonly", "no"), false);
    assertThat(differencesAfter(ComparedSettings.SETTLE_MS)).isEmpty();

    start("node-3");
    assertThat(differencesAfter(1_000)).isEmpty();
    assertThat(differencesAfter(ComparedSettings.SETTLE_MS)).hasSize(1);
  }
}
