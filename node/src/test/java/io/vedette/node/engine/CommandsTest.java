package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.command.CommandHandler;
import io.vedette.store.command.Commands;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandsTest {
  private final Commands commands = new Commands(CommandTable.standard());
  private final List<String> made = new ArrayList<>();

  private void later(CommandCategory category, String name) {
    commands.registerLazily(
        category,
        all -> {
          made.add(name);
          all.register(name, x -> made.add("called"));
        });
  }

  private CommandHandler handler(String name) {
    return commands.handler(commands.table().find(name));
  }

  @Test
  void createsHandlersLazilyByCategory() {
    later(CommandCategory.HASH, "hget");
    later(CommandCategory.STRING, "get");
    assertThat(made).isEmpty();
    assertThat(handler("get")).isSameAs(handler("get")).isNotNull();
    assertThat(made).containsExactly("get");
  }

  @Test
  void findsAHandlerRegisteredUnderAnotherCategory() {
    later(CommandCategory.HASH, "hget");
    later(CommandCategory.ADMIN, "get");
    assertThat(handler("get")).isNotNull();
    assertThat(handler("lpush")).isNull();
    assertThat(made).containsExactly("hget", "get");
  }

  @Test
  void anAfterHookAppliesToALazilyCreatedHandler() {
    later(CommandCategory.KEYSPACE, "flushall");
    commands.after("flushall", () -> made.add("followed"));
    handler("flushall").execute(null);
    assertThat(made).containsExactly("flushall", "called", "followed");
  }

  @Test
  void allHandlersOfACopyRegisterWithoutConflict() {
    Commands ofCopy = new ShardRig(DebugAccess.NO).commands;
    assertThat(ofCopy.handler(ofCopy.table().find("sentinel|masters"))).isNull();
    assertThat(ofCopy.handler(ofCopy.table().find("lcs"))).isNotNull();
  }
}
