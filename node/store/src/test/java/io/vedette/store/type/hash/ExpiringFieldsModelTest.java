package io.vedette.store.type.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.type.Types;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs random commands with clock jumps. The master, and a replica that applies its effects, must
 * match a plain map.
 */
class ExpiringFieldsModelTest {
  private static final int FIELDS = 40;

  private record Field(String value, long untilMs) {}

  private static CommandRunner server() {
    return new CommandRunner(commands -> {
      Types.register(commands);
      KeyCommands.register(commands);
    });
  }

  private final CommandRunner master = server();
  private final CommandRunner replica = server();
  private final Map<String, Field> model = new TreeMap<>();
  private long nowMs = CommandRunner.START_MS;
  private int told;

  private String run(String command) {
    String reply = master.run(command);
    String effects = master.effects();
    replicateExpiredFields();
    if (!effects.isEmpty()) {
      // There are at most two effects, and the second is HPEXPIREAT.
      int second = effects.indexOf(" HPEXPIREAT ");
      if (second > 0) {
        replica.run(effects.substring(0, second));
        effects = effects.substring(second + 1);
      }
      replica.run(effects);
    }
    return reply;
  }

  /** Expired fields are replicated before the command that found them. */
  private void replicateExpiredFields() {
    for (; told < master.expired().size(); told++) {
      replica.run("HDEL h " + master.expired().get(told).substring("0:h.".length()));
    }
  }

  private void pass(long ms) {
    nowMs += ms;
    master.passMs(ms);
    replica.passMs(ms);
    model.values().removeIf(field -> field.untilMs <= nowMs);
  }

  private void step(Random random) {
    String name = "f" + random.nextInt(FIELDS);
    String value = "v" + random.nextInt(1_000);
    long untilMs = nowMs + random.nextInt(-50, 2_000);
    Field field = model.get(name);
    switch (random.nextInt(9)) {
      case 0 -> {
        run("HSET h " + name + " " + value);
        model.put(name, new Field(value, Long.MAX_VALUE));
      }
      case 1 -> {
        run("HSETEX h PXAT " + untilMs + " FIELDS 1 " + name + " " + value);
        put(name, value, untilMs);
      }
      case 2 -> {
        run("HSETEX h KEEPTTL FIELDS 1 " + name + " " + value);
        model.put(name, new Field(value, field == null ? Long.MAX_VALUE : field.untilMs));
      }
      case 3 -> {
        String reply = run("HPEXPIREAT h " + untilMs + " LT FIELDS 1 " + name);
        if (field == null) {
          assertThat(reply).isEqualTo("*1 :-2");
        } else if (untilMs < field.untilMs) {
          assertThat(reply).isEqualTo(untilMs <= nowMs ? "*1 :2" : "*1 :1");
          put(name, field.value, untilMs);
        } else {
          assertThat(reply).isEqualTo("*1 :0");
        }
      }
      case 4 -> {
        run("HPERSIST h FIELDS 1 " + name);
        model.computeIfPresent(name, (n, f) -> new Field(f.value, Long.MAX_VALUE));
      }
      case 5 -> {
        assertThat(run("HDEL h " + name)).isEqualTo(field == null ? ":0" : ":1");
        model.remove(name);
      }
      case 6 -> pass(random.nextInt(300));
      case 7 -> {
        new ActiveExpiry(master.keyspace()).run(() -> 0, 1);
        replicateExpiredFields();
      }
      default -> {
        long left =
            field == null ? -2 : field.untilMs == Long.MAX_VALUE ? -1 : field.untilMs - nowMs;
        assertThat(run("HPTTL h FIELDS 1 " + name)).isEqualTo("*1 :" + left);
      }
    }
  }

  private void put(String name, String value, long untilMs) {
    if (untilMs > nowMs) {
      model.put(name, new Field(value, untilMs));
    } else {
      model.remove(name);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void agreesWithAMapAndTheReplicaAgreesToo(long seed) {
    Random random = new Random(seed);
    replica.keyspace().expiryPolicy(ExpiryPolicy.KEEP);
    for (int i = 0; i < 4_000; i++) {
      step(random);
      assertThat(run("HLEN h")).as("step %d", i).isEqualTo(":" + model.size());
      if (i % 50 == 0) {
        compare();
      }
    }
  }

  private void compare() {
    for (String name : model.keySet()) {
      String value = model.get(name).value;
      assertThat(run("HGET h " + name)).isEqualTo("$" + value.length() + " " + value);
    }
    byte[] content = master.keyspace().digest(Types::value);
    assertThat(replica.keyspace().digest(Types::value)).isEqualTo(content);
    replica.keyspace().expiryPolicy(ExpiryPolicy.HIDE);
    assertThat(replica.run("HLEN h")).isEqualTo(":" + model.size());
    replica.keyspace().expiryPolicy(ExpiryPolicy.KEEP);
  }
}
