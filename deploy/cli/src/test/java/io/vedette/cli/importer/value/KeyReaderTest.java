package io.vedette.cli.importer.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.client.Reply;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.error.RdbException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyReaderTest {
  private static Reply texts(String... texts) {
    return new Reply.Many(Arrays.stream(texts).<Reply>map(Reply.Text::new).toList());
  }

  /** A server whose only key has a DUMP payload of a type from the future. */
  private static CommandChannel newerServer(String type) {
    String payload = Latin1.text(DumpPayload.of(99, out -> out.length(1)));
    Map<String, Reply> replies =
        Map.of(
            "MGET", new Reply.Many(List.of(new Reply.Nil())),
            "DUMP", new Reply.Text(payload),
            "TYPE", new Reply.Text(type),
            "PTTL", new Reply.Number(-1),
            "HGETALL", texts("a", "1", "b", "2"),
            "HPEXPIRETIME", new Reply.Many(List.of(new Reply.Number(-1), new Reply.Number(77))),
            "ZRANGE", texts("a", "-inf", "b", "1e+20"));
    return (_, commands) ->
        commands.stream().map(command -> replies.get(command.getFirst())).toList();
  }

  private static List<String> commandsFor(String type) throws RdbException {
    List<String> commands = new ArrayList<>();
    KeyReader.read(newerServer(type), 0, List.of("k"))
        .getFirst()
        .emit(new ValueCommands("k", command -> commands.add(String.join(" ", command))));
    return commands;
  }

  @Test
  void anUnknownEncodingIsReadWithTheCommandsOfItsType() throws RdbException {
    assertThat(commandsFor("hash"))
        .containsExactly("HSET k a 1", "HSET k b 2", "HPEXPIREAT k 77 FIELDS 1 b");
    assertThat(commandsFor("zset")).containsExactly("ZADD k -inf a", "ZADD k 1.0E20 b");
  }

  @Test
  void anUnknownTypeIsAnErrorThatNamesTheKey() {
    assertThatThrownBy(() -> commandsFor("array")).hasMessageContainingAll("'k'", "'array'");
  }
}
