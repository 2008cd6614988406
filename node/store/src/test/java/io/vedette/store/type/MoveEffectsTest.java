package io.vedette.store.type;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the effects of LMOVEM and ZMOVE make a replica equal to its master. */
class MoveEffectsTest {
  private final CommandRunner master = server();
  private final CommandRunner replica = server();

  private static CommandRunner server() {
    return new CommandRunner(commands -> {
      Types.register(commands);
      KeyCommands.register(commands);
    });
  }

  static Stream<String> moves() {
    List<String> moves = new ArrayList<>();
    for (String target : List.of("l", "m")) {
      for (String ends : List.of("LEFT LEFT", "LEFT RIGHT", "RIGHT LEFT", "RIGHT RIGHT")) {
        for (String options : List.of("2 OBO", "2 BULK", "9 OBO", "9 BULK")) {
          moves.add("LMOVEM l " + target + " " + ends + " COUNT " + options);
        }
      }
    }
    moves.addAll(
        List.of(
            "ZMOVE y z MAX COUNT 9", "ZMOVE y z BYSCORE -inf 1", "ZMOVEMEMBER y z MEMBERS 2 b c"));
    return moves.stream();
  }

  @ParameterizedTest
  @MethodSource("moves")
  void aReplicaGetsTheSameValuesAndTtls(String move) {
    for (CommandRunner server : List.of(master, replica)) {
      server.run("RPUSH l a b c");
      server.run("ZADD y -inf a 0.1 b 1e300 c");
      server.run("EXPIRE l 100");
    }
    master.run(move);
    for (String effect : master.effects().split(" (?=[LRZ][A-Z]+ )")) {
      assertThat(replica.runArguments(effect.split(" ", -1))).doesNotStartWith("-");
    }
    assertThat(replica.keyspace().digest(Types::value))
        .isEqualTo(master.keyspace().digest(Types::value));
  }
}
