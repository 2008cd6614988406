package io.vedette.node.proxy.upstream.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.testkit.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a random pipeline against three masters that answer at random times and refuse commands. A
 * command must run after those that it depends on, and must not wait for any other.
 */
class CommandQueueSimTest {
  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");
  private static final int COMMANDS = 60;
  private static final int STEPS = 1_500;

  private record Command(int index, CommandEffect effect, int shard) {
    String text() {
      String key = TAGS.get(shard) + index;
      return switch (effect) {
        case READ -> "GET " + key;
        case WRITE -> "INCR " + key;
        case MESSAGE -> "PUBLISH " + TAGS.get(shard).charAt(1) + " " + index;
        case SHARD_MESSAGE -> (index % 2 == 0 ? "SPUBLISH " : "PUBLISH ") + key + " m";
        default -> "EVAL return(redis.call(ARGV[1])) 1 " + key;
      };
    }

    boolean dependsOn(Command other) {
      return other.index < index && effect.dependsOn(other.effect, shard == other.shard);
    }
  }

  private final ProxyHarness proxy = ProxyHarness.withParkTimeout(600_000);
  private final List<Command> unexecuted = new ArrayList<>();
  private final List<Master> masters = List.of(new Master(0), new Master(1), new Master(2));
  private Random random;

  static LongStream seeds() {
    return LongStream.of(Seeds.range(1, 100));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCommandWaitsExactlyForThoseThatItDependsOn(long seed) {
    random = new Random(seed);
    proxy.topology(ProxyHarness.topology(TAGS.size(), 1, 1));
    FakeClient client = proxy.client();
    for (int i = 0; i < COMMANDS; i++) {
      CommandEffect effect =
          random.nextInt(30) == 0
              ? CommandEffect.ANY
              : List.of(
                      CommandEffect.READ,
                      CommandEffect.WRITE,
                      CommandEffect.MESSAGE,
                      CommandEffect.SHARD_MESSAGE)
                  .get(random.nextInt(4));
      unexecuted.add(new Command(i, effect, random.nextInt(TAGS.size())));
    }
    client.send(unexecuted.stream().map(Command::text).toArray(String[]::new));

    run(masters.subList(1, masters.size()));
    assertThat(unexecuted)
        .as("the commands that wait while the first master is stopped")
        .allMatch(
            command -> command.shard == 0 || unexecuted.stream().anyMatch(command::dependsOn));

    run(masters);
    assertThat(client.replies())
        .isEqualTo(
            IntStream.range(0, COMMANDS).mapToObj(i -> ":" + i).collect(Collectors.joining("|")));
  }

  private void run(List<Master> running) {
    for (int step = 0; step < STEPS; step++) {
      running.get(random.nextInt(running.size())).step();
      proxy.advance(5);
    }
  }

  private final class Master {
    private final int shard;
    private final ArrayDeque<String> input = new ArrayDeque<>();
    private boolean isRefusing;

    Master(int shard) {
      this.shard = shard;
    }

    void step() {
      proxy.links.stream()
          .filter(link -> !link.closed && link.upstream == proxy.core.shard(shard).upstream(2))
          .findFirst()
          .ifPresent(this::serve);
    }

    private void serve(FakeLink link) {
      if (!link.ready) {
        isRefusing = false;
        link.accept();
      }
      Stream.of(link.received().split(", "))
          .filter(request -> !request.isEmpty())
          .forEach(input::add);
      if (!input.isEmpty()) {
        link.reply(execute(input.remove()));
      }
    }

    private String execute(String request) {
      if (isRefusing) {
        return "-STALEPROXY behind a refusal";
      }
      if (request.startsWith("VEDETTE")) {
        return ":1";
      }
      if (random.nextInt(15) == 0) {
        isRefusing = true;
        return random.nextBoolean() ? "-" + ProxyCommands.LOCKED : "-MASTERDOWN no lease";
      }
      Command command =
          unexecuted.stream().filter(each -> each.text().equals(request)).findFirst().orElseThrow();
      assertThat(unexecuted)
          .as("the commands that %s overtakes", command)
          .noneMatch(command::dependsOn);
      unexecuted.remove(command);
      return ":" + command.index;
    }
  }
}
