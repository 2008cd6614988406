package io.vedette.cli.importer.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.destination.TargetPipeline;
import io.vedette.cli.importer.replication.StaleKeys.Key;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import io.vedette.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link StreamImport} and {@link StaleKeys} between two model servers, with a lagging stream
 * and a target that loses commands and replies. Every value is a list, so a lost or duplicated
 * write stays visible.
 */
class ExactlyOnceSimTest {
  private static final int SEEDS = 100;

  /** Executes the commands of the workload. */
  private static final class Model {
    final Map<Key, List<String>> values = new HashMap<>();

    /** Returns false, and changes nothing, if a real server would fail or replicate nothing. */
    boolean execute(int database, List<String> command) {
      Key key = new Key(database, command.size() > 1 ? command.get(1) : "");
      Key second = new Key(database, command.size() > 2 ? command.get(2) : "");
      List<String> list = values.getOrDefault(key, List.of());
      if (list.isEmpty()
          && Set.of("LMOVE", "RENAME", "COPY", "MOVE").contains(command.getFirst())) {
        return false;
      }
      switch (command.getFirst()) {
        case "RPUSH", "NEWPUSH" -> append(key, command.get(2));
        case "DEL" -> List.of(key, second).forEach(values::remove);
        case "LMOVE" -> {
          put(key, list.subList(1, list.size()));
          append(second, list.getFirst());
        }
        case "RENAME" -> put(second, values.remove(key));
        case "COPY" -> put(new Key(Integer.parseInt(command.get(4)), second.name()), list);
        case "MOVE" -> {
          Key moved = new Key(1 - database, key.name());
          return !values.containsKey(moved) && values.put(moved, values.remove(key)) == null;
        }
        case "SORT" ->
            put(
                new Key(database, command.get(5)),
                values.getOrDefault(new Key(database, "k0"), list));
        case "FLUSHDB" -> values.keySet().removeIf(each -> each.database() == database);
        case "SWAPDB" -> {
          Map<Key, List<String>> before = Map.copyOf(values);
          values.clear();
          before.forEach((each, value) -> put(new Key(1 - each.database(), each.name()), value));
        }
        default -> throw new AssertionError(command);
      }
      return true;
    }

    private void append(Key key, String element) {
      put(
          key,
          Stream.concat(values.getOrDefault(key, List.of()).stream(), Stream.of(element)).toList());
    }

    void put(Key key, List<String> value) {
      values.compute(key, (_, _) -> value == null || value.isEmpty() ? null : value);
    }
  }

  private static final class Simulation implements StreamImport.Source, StreamImport.Target {
    final Random random;
    final Model source = new Model();
    final Model target = new Model();
    final StaleKeys staleKeys = new StaleKeys();
    final StreamImport stream =
        new StreamImport(this, this, staleKeys, new ModuleData(false, Set.of()), 0, 0);
    final ByteArrayOutputStream inTransit = new ByteArrayOutputStream();
    long sourceOffset;
    int serial;
    double failureRate;

    Simulation(long seed) {
      random = new Random(seed);
    }

    void write(int database, String text) {
      if (source.execute(database, List.of(text.split(" ")))) {
        replicate("SELECT " + database);
        replicate(text);
      }
    }

    void replicate(String text) {
      byte[] bytes = CommandText.of(text.split(" "));
      inTransit.writeBytes(bytes);
      sourceOffset += bytes.length;
    }

    void writeRandomly() {
      int database = random.nextInt(2);
      int first = random.nextInt(8);
      String a = "k" + first;
      String b = "k" + (first + 1 + random.nextInt(7)) % 8;
      write(
          database,
          switch (random.nextInt(40)) {
            case 0, 1, 2, 3, 4, 5, 6, 7, 8, 9 -> "LMOVE " + a + " " + b + " LEFT RIGHT";
            case 10 -> "RENAME " + a + " " + b;
            case 11 -> "DEL " + a + " " + b;
            case 12 -> "COPY " + a + " " + b + " DB " + random.nextInt(2) + " REPLACE";
            case 13 -> "MOVE " + a + " " + (1 - database);
            case 14 -> "SORT " + a + " BY k* STORE " + b;
            case 15 -> "NEWPUSH " + a + " " + serial++;
            case 16 -> random.nextInt(4) == 0 ? "FLUSHDB" : "SWAPDB 0 1";
            default -> "RPUSH " + a + " " + serial++;
          });
    }

    void deliver(int bytes) throws ResyncRequiredException {
      byte[] all = inTransit.toByteArray();
      inTransit.reset();
      inTransit.write(all, bytes, all.length - bytes);
      stream.take(all, 0, bytes);
    }

    /** Copies stale keys, with the source writing between two reads. */
    void copyAgain(Runnable betweenReads) {
      for (Key key : staleKeys.beginRound(stream.offset())) {
        target.put(key, source.values.get(key));
        staleKeys.onCopied(key, sourceOffset);
        betweenReads.run();
      }
    }

    /** Like a proxy, it may lose any command of a batch and still execute later ones. */
    @Override
    public List<Reply> execute(List<byte[][]> commands) {
      List<Reply> replies = new ArrayList<>();
      List<Reply> queued = null;
      int database = -1;
      for (byte[][] bytes : commands) {
        List<String> command = Arrays.stream(bytes).map(Latin1::text).toList();
        Reply reply = new Reply.Text("OK");
        switch (command.getFirst()) {
          case "SELECT" -> database = Integer.parseInt(command.get(1));
          case "MULTI" -> queued = new ArrayList<>();
          case "EXEC" -> {
            reply = fails() ? TargetPipeline.LOST : new Reply.Many(queued);
            queued = null;
          }
          case "SWAPDB" -> target.execute(database, command);
          case "SORT", "NEWPUSH" -> throw new AssertionError("sent to the target: " + command);
          default -> {
            boolean isLost = fails();
            if (!isLost || random.nextBoolean()) {
              target.execute(database, command);
            }
            Reply result = isLost ? TargetPipeline.LOST : reply;
            if (queued == null) {
              reply = result;
            } else {
              queued.add(result);
            }
          }
        }
        replies.add(reply);
      }
      return replies;
    }

    private boolean fails() {
      return random.nextDouble() < failureRate;
    }

    @Override
    public void executeIdempotent(int database, byte[][] command) {
      target.execute(database, Arrays.stream(command).map(Latin1::text).toList());
    }

    @Override
    public boolean accepts(byte[][] command) {
      return true;
    }

    @Override
    public boolean isOnlyMaster() {
      return true;
    }

    @Override
    public List<String> keysOf(byte[][] command) {
      return List.of(Latin1.text(command[1]));
    }

    @Override
    public OptionalLong ageMs(long offset) {
      return OptionalLong.of(0);
    }
  }

  @Test
  void everyWriteTakesEffectExactlyOnce() throws Exception {
    for (long seed : Seeds.range(SEEDS)) {
      Simulation sim = new Simulation(seed);
      sim.failureRate = 0.05;
      for (int step = 0; step < 120; step++) {
        switch (sim.random.nextInt(10)) {
          case 0, 1 -> sim.deliver(sim.random.nextInt(sim.inTransit.size() + 1));
          case 2 -> sim.copyAgain(seed % 2 == 0 ? sim::writeRandomly : () -> {});
          case 3 -> {
            sim.replicate("MULTI");
            IntStream.range(0, 3).forEach(_ -> sim.writeRandomly());
            sim.replicate("EXEC");
          }
          default -> sim.writeRandomly();
        }
      }
      sim.deliver(sim.inTransit.size());
      sim.copyAgain(() -> {});
      assertThat(sim.staleKeys.isEmpty()).as("-Dvedette.seed=" + seed).isTrue();
      assertThat(sim.target.values).as("-Dvedette.seed=" + seed).isEqualTo(sim.source.values);
    }
  }

  @Test
  void recopyingStaleKeysConvergesUnderContinuousMultiKeyWrites() throws Exception {
    Simulation sim = new Simulation(Seeds.one(0));
    Runnable load =
        () -> {
          sim.write(0, "RPUSH ring0 " + sim.serial++);
          for (int i = 0; i < 5; i++) {
            sim.write(0, "LMOVE ring" + i + " ring" + (i + 1) % 5 + " LEFT RIGHT");
            sim.write(0, "RPUSH temporary" + ++sim.serial + " x");
            sim.write(0, "RENAME temporary" + sim.serial + " ring" + i);
          }
          sim.write(0, "RPUSH ring0 " + sim.serial++);
        };
    sim.failureRate = 1;
    sim.write(0, "RPUSH ring0 lost");
    sim.deliver(sim.inTransit.size());
    sim.failureRate = 0;
    for (int i = 0; i < 10; i++) {
      load.run();
      sim.copyAgain(() -> {});
      sim.deliver(sim.inTransit.size());
    }
    assertThat(sim.staleKeys.areAllCurrent(sim.sourceOffset)).isTrue();
    assertThat(sim.target.values).isEqualTo(sim.source.values);
  }
}
