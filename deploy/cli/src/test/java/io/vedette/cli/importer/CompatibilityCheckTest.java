package io.vedette.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CompatibilityCheckTest {
  private static final Reply REFUSED = new Reply.Failure("ERR unknown command");
  private static final CompatibilityCheck.Result CLEAN =
      new CompatibilityCheck.Result(List.of(), false);

  private final Map<String, Reply> source = new HashMap<>();
  private final List<String> log = new ArrayList<>();
  private CompatibilityCheck check;

  private static Reply list(String... items) {
    return new Reply.Many(Stream.of(items).<Reply>map(Reply.Text::new).toList());
  }

  private static Reply targetReply(List<String> command) {
    boolean isKnown = command.getLast().equals("get") || command.getLast().equals("client");
    return new Reply.Many(List.of(isKnown ? list(command.getLast()) : new Reply.Nil()));
  }

  private void setStatistics(String... lines) {
    source.put(
        "INFO commandstats",
        new Reply.Text("cmdstat_get:calls=5\r\ncmdstat_" + String.join("\r\ncmdstat_", lines)));
  }

  private CompatibilityCheck.Result run(boolean skipsModules) {
    CommandChannel master =
        (_, commands) ->
            commands.stream()
                .map(it -> source.getOrDefault(String.join(" ", it), REFUSED))
                .toList();
    check =
        new CompatibilityCheck(
            List.of(master),
            (_, commands) -> commands.stream().map(CompatibilityCheckTest::targetReply).toList(),
            new ModuleData(skipsModules, Set.of("vsim")),
            log::add);
    return check.run(new TreeSet<>(Set.of(0)));
  }

  @Test
  void unusedModulesAreOnlyNamed() {
    source.put("INFO modules", new Reply.Text("module:name=search,ver=1\r\nmodule:name=bf,ver=1"));
    source.put("FT._LIST", list());
    setStatistics(
        "FT._LIST:calls=9",
        "module|list:calls=1",
        "client|list:calls=1",
        "FT.SEARCH:calls=2,usec=7,rejected_calls=1,failed_calls=2");
    assertThat(run(false)).isEqualTo(CLEAN);
    assertThat(log).containsExactly("the target lacks these modules of the source: bf, search");
  }

  @Test
  void aSourceThatRefusesEveryQueryIsImportedWithAWarning() {
    assertThat(run(false)).isEqualTo(CLEAN);
    check.requireNoNewModuleCalls();
    assertThat(log).singleElement().asString().contains("INFO commandstats");
  }

  @Test
  void anIndexStopsTheImportUnlessItIsSkipped() {
    source.put("FT._LIST", list("users"));
    assertThatThrownBy(run(false)::requireNoModuleData)
        .hasMessageContainingAll("search index 'users'", "--skip-modules");
    assertThat(run(true)).isEqualTo(CLEAN);
    assertThat(log).contains("--skip-modules skips the search index 'users'");
  }

  @Test
  void pastSearchesStopTheImportOnlyIfTheIndexesCannotBeListed() {
    setStatistics("FT.SEARCH:calls=1200,failed_calls=0");
    assertThatThrownBy(run(false)::requireNoModuleData).hasMessageContaining("FT.SEARCH");
    source.put("FT._LIST", list());
    assertThat(run(false)).isEqualTo(new CompatibilityCheck.Result(List.of(), true));
    assertThat(log.getLast()).endsWith("the target lacks: FT.SEARCH (1,200 calls)");
  }

  @Test
  void aSampledModuleKeyStopsTheImport() {
    source.put("SCAN 0 COUNT 1000", new Reply.Many(List.of(new Reply.Text("0"), list("a", "b"))));
    source.put("TYPE a", new Reply.Text("stream"));
    source.put("TYPE b", new Reply.Text("ReJSON-RL"));
    assertThat(run(false).moduleData())
        .containsExactly("the values of module 'ReJSON-RL', such as key 'b'");
  }

  @Test
  void onlyModuleCallsDuringTheImportPreventTheCutover() {
    setStatistics("vsim:calls=3", "migrate:calls=1");
    run(false).requireNoModuleData();
    setStatistics("vsim:calls=3", "migrate:calls=2");
    check.requireNoNewModuleCalls();
    setStatistics("vsim:calls=5");
    assertThatThrownBy(check::requireNoNewModuleCalls).hasMessageContaining("VSIM (2 calls)");

    assertThat(run(true)).isEqualTo(CLEAN);
    setStatistics("vsim:calls=9");
    check.requireNoNewModuleCalls();
  }
}
