package io.vedette.store.type.geo;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.zset.ZSetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Implements the geo search commands, which return or store the members in an area. */
final class GeoSearchCommands {
  /** The heap of a {@link Found} and its position. */
  private static final int FOUND_BYTES = 64;

  /** The heap that a sorted set needs for a member, beside its name. */
  private static final int STORED_BYTES = 40;

  private record Found(byte[] member, double score, Position at, double distanceM) {}

  private static final Comparator<Found> NEAREST = Comparator.comparingDouble(Found::distanceM);

  private GeoSearchCommands() {}

  static void register(Commands commands) {
    commands
        .register("geosearch", x -> search(x, GeoSearch.Kind.SEARCH))
        .register("geosearchstore", x -> search(x, GeoSearch.Kind.SEARCH_STORE))
        .register("georadius", x -> search(x, GeoSearch.Kind.RADIUS))
        .register("georadius_ro", x -> search(x, GeoSearch.Kind.RADIUS_READ_ONLY))
        .register("georadiusbymember", x -> search(x, GeoSearch.Kind.RADIUS_BY_MEMBER))
        .register(
            "georadiusbymember_ro", x -> search(x, GeoSearch.Kind.RADIUS_BY_MEMBER_READ_ONLY));
  }

  private static void search(Execution x, GeoSearch.Kind kind) {
    GeoSearch search = new GeoSearch(x, kind);
    List<Found> found = search.set == null ? List.of() : found(search, new WorkingMemory(x));
    if (search.isStored()) {
      store(x, search, found, kind.isSearch() ? "geosearchstore" : "georadiusstore");
    } else {
      reply(x.reply(), search, found);
    }
  }

  private static List<Found> found(GeoSearch search, WorkingMemory memory) {
    List<Found> all = new ArrayList<>();
    for (GeoCell cell : search.shape.cells(search.centre)) {
      if (!search.any || all.size() < search.count) {
        search.set.whileTrue(
            cell.firstScore(),
            cell.endScore(),
            (score, member, offset, length) -> {
              Position at = GeoCell.position(score);
              double distanceM = search.shape.distanceM(search.centre, at);
              if (distanceM != GeoShape.OUTSIDE) {
                memory.addElement(length);
                memory.add(FOUND_BYTES + (search.isStored() ? STORED_BYTES + length : 0));
                byte[] copy = Arrays.copyOfRange(member, offset, offset + length);
                all.add(new Found(copy, score, at, distanceM));
              }
              return !search.any || all.size() < search.count;
            });
      }
    }
    if (search.ascending || search.descending) {
      all.sort(search.ascending ? NEAREST : NEAREST.reversed());
    }
    boolean cut = search.count > 0 && search.count < all.size();
    return cut ? all.subList(0, (int) search.count) : all;
  }

  private static void reply(ReplyBuffer reply, GeoSearch search, List<Found> found) {
    int options =
        (search.withDistance ? 1 : 0) + (search.withHash ? 1 : 0) + (search.withPosition ? 1 : 0);
    reply.array(found.size());
    for (Found one : found) {
      if (options > 0) {
        reply.array(options + 1);
      }
      reply.bulk(one.member());
      if (search.withDistance) {
        GeoArguments.replyDistance(reply, one.distanceM() / search.unitM);
      }
      if (search.withHash) {
        reply.integer((long) one.score());
      }
      if (search.withPosition) {
        GeoArguments.reply(reply, one.at());
      }
    }
  }

  private static void store(Execution x, GeoSearch search, List<Found> found, String event) {
    ZSetValue result = ZSetValue.KIND.create().get();
    for (Found one : found) {
      result.put(x.limits(), storedScore(search, one), one.member(), 0, one.member().length);
    }
    x.store(search.target, result, EventClass.ZSET, event);
    if (search.isByPolygon()) {
      propagateResult(x, search, found);
    }
    x.reply().integer(found.size());
  }

  private static double storedScore(GeoSearch search, Found one) {
    return search.storesDistance ? one.distanceM() / search.unitM : one.score();
  }

  /** Propagates the result instead of the command, because Redis does not know BYPOLYGON. */
  private static void propagateResult(Execution x, GeoSearch search, List<Found> found) {
    Effects effects = x.effects();
    effects.deletion(x, search.target, false);
    if (!found.isEmpty()) {
      effects.command(2 + 2 * found.size()).arg("ZADD").arg(x, search.target);
      for (Found one : found) {
        effects.arg(Double.toString(storedScore(search, one))).arg(one.member());
      }
    }
  }
}
