package io.vedette.node.engine.propagation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Commands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotStreamFilterTest {
  private static final int SLOT = KeyPlacement.DEFAULT.slotOf("in".getBytes(ISO_8859_1));

  private final Commands commands = new Commands(CommandTable.standard());
  private final SlotStreamFilter stream =
      new SlotStreamFilter(KeyPlacement.DEFAULT, SlotSet.of(List.of(new SlotRange(SLOT, SLOT))));

  @ParameterizedTest
  @CsvSource({
    "SET {in}a 1, SET {in}a 1",
    "SET out 1, ",
    "INCR {in}a, INCR {in}a",
    "DEL a {in}a b {in}b, DEL {in}a {in}b",
    "UNLINK a {in}a, UNLINK {in}a",
    "MSET a 1 {in}a 2 b 3 {in}b 4, MSET {in}a 2 {in}b 4",
    "MSETNX a 1 {in}a 2, ",
    "RENAME {in}a {in}b, RENAME {in}a {in}b",
    "RENAME {in}a b, ",
    "RENAME b {in}a, ",
    "SUNIONSTORE {in}a {in}b c, ",
    "ZUNIONSTORE {in}a 2 {in}b {in}c, ZUNIONSTORE {in}a 2 {in}b {in}c",
    "ZUNIONSTORE {in}a 2 {in}b c, ",
    "COPY {in}a {in}b DB 3, COPY {in}a {in}b DB 3",
    "MOVE {in}a 3, MOVE {in}a 3",
    "MOVE a 3, ",
    "XGROUP CREATE {in}a g 0, XGROUP CREATE {in}a g 0",
    "XGROUP CREATE a g 0, ",
    "PFCOUNT {in}a, PFCOUNT {in}a",
    "GEORADIUS {in}a 1 1 1 m STORE b, ",
    "PUBLISH {in}a hello, ",
    "SPUBLISH {in}a hello, ",
    "FLUSHALL, FLUSHALL",
    "FLUSHDB ASYNC, FLUSHDB ASYNC",
    "SWAPDB 0 1, SWAPDB 0 1",
    "FUNCTION FLUSH, FUNCTION FLUSH",
  })
  void keepsOnlyWritesToTheSelectedSlots(String command, String expected) {
    CommandBatch batch = new CommandBatch();
    batch.addCommand(words("PING"));
    batch.addCommand(words(command));
    CommandBatch filtered = stream.filter(batch, 1, commands.resolve(batch, 1));
    String left = filtered == null ? null : text(filtered, filtered == batch ? 1 : 0);
    assertThat(left).isEqualTo(expected);
  }

  @Test
  void identifiesCommandsThatAffectAllSlots() {
    for (String command : List.of("flushall", "swapdb", "function|load", "function|delete")) {
      assertThat(SlotStreamFilter.isWhole(commands.table().find(command))).as(command).isTrue();
    }
    for (String command : List.of("set", "publish", "ping", "select", "function|list")) {
      assertThat(SlotStreamFilter.isWhole(commands.table().find(command))).as(command).isFalse();
    }
  }

  private static List<byte[]> words(String command) {
    return Arrays.stream(command.split(" ")).map(word -> word.getBytes(ISO_8859_1)).toList();
  }

  private static String text(CommandBatch batch, int command) {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < batch.argumentCount(command); i++) {
      words.add(new String(batch.copy(command, i, Integer.MAX_VALUE), ISO_8859_1));
    }
    return String.join(" ", words);
  }
}
