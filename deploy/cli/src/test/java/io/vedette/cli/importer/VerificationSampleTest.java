package io.vedette.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.cli.importer.value.ValueDigest;
import io.vedette.client.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerificationSampleTest {
  private static CommandChannel server(Map<String, String> strings) {
    return (database, commands) ->
        commands.stream()
            .<Reply>map(words ->
                words.getFirst().equals("PTTL")
                    ? new Reply.Number(-1)
                    : new Reply.Many(
                        words.stream()
                            .skip(1)
                            .<Reply>map(key -> new Reply.Text(strings.get(key)))
                            .toList()))
            .toList();
  }

  @Test
  void aSkippedKeyIsNotCountedAsAMatch() {
    Map<String, Reply> module =
        Map.of(
            "DUMP",
            new Reply.Text("\7-moduleid"),
            "TYPE",
            new Reply.Text("json"),
            "PTTL",
            new Reply.Number(-1));
    Map<String, Reply> missing =
        Map.of("TYPE", new Reply.Text("none"), "PTTL", new Reply.Number(-2));
    ImportVerifier verifier =
        new ImportVerifier(
            replying(module),
            replying(missing),
            new ModuleData(true, Set.of()),
            new ValueDigest(false));
    assertThat(verifier.different(0, List.of("document"))).isEmpty();
    assertThat(verifier.skippedKeys()).isEqualTo(1);
  }

  private static CommandChannel replying(Map<String, Reply> replies) {
    return (_, commands) ->
        commands.stream()
            .map(command -> replies.getOrDefault(command.getFirst(), new Reply.Nil()))
            .toList();
  }

  @Test
  void aConstantlyWrittenKeyIsNotReportedAsDifferent() {
    Map<String, String> there = new HashMap<>(Map.of("late", "1", "busy", "1", "wrong", "1"));
    Map<String, String> here = new HashMap<>(Map.of("late", "0", "busy", "0", "wrong", "0"));
    VerificationSample sample =
        new VerificationSample(
            new ImportVerifier(
                server(there),
                server(here),
                new ModuleData(false, Set.of()),
                new ValueDigest(false)),
            0);
    sample.look(List.copyOf(there.keySet()));
    here.putAll(Map.of("late", "1", "busy", "1"));
    there.put("busy", "2");
    sample.recheckMismatches();
    assertThat(sample.unequal()).containsExactlyInAnyOrder("busy", "wrong");
    assertThat(sample.different()).containsExactly("wrong");
  }
}
