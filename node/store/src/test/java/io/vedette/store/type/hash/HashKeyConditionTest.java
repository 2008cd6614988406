package io.vedette.store.type.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.type.Types;
import org.junit.jupiter.api.Test;

/** Expected replies are those of Valkey 9.1. */
class HashKeyConditionTest {
  private final CommandRunner redis = new CommandRunner(Types::register);

  @Test
  void nxAndXxAreConditionsOnTheKeyAndAreNotPropagated() {
    assertThat(redis.run("HSETEX new XX FIELDS 1 a 1")).isEqualTo(":0");
    assertThat(redis.run("HLEN new")).isEqualTo(":0");
    assertThat(redis.run("HSETEX new NX XX FIELDS 1 a 1")).isEqualTo("-ERR syntax error");
    assertThat(redis.run("HSETEX new NX FIELDS 1 a 1")).isEqualTo(":1");
    assertThat(redis.effects()).isEqualTo("HSET new a 1");
    assertThat(redis.run("HSETEX new NX FIELDS 1 b 2")).isEqualTo(":0");
    assertThat(redis.run("HSETEX new XX FNX PX 5 FIELDS 1 b 2")).isEqualTo(":1");
    assertThat(redis.effects())
        .isEqualTo("HSETEX new PXAT " + (CommandRunner.START_MS + 5) + " FIELDS 1 b 2");
  }
}
