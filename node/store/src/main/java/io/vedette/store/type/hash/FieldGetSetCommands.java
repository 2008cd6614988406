package io.vedette.store.type.hash;

import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import java.util.ArrayList;
import java.util.List;

/** Implements HGETEX and HSETEX, which access fields and set their expiry in one command. */
final class FieldGetSetCommands {
  private static final int KEY = 1;

  private FieldGetSetCommands() {}

  static void register(Commands commands) {
    commands
        .register("hgetex", FieldGetSetCommands::getEx)
        .register("hsetex", FieldGetSetCommands::setEx);
  }

  static void getEx(Execution x) {
    HashValue hash = HashLookup.forWrite(x);
    FieldOptions options = FieldOptions.of(x, false);
    x.reply().array(options.fields());
    if (hash == null) {
      for (int i = 0; i < options.fields(); i++) {
        x.reply().nullBulk();
      }
    } else if (options.expiry() == FieldOptions.Expiry.PERSIST) {
      getPersisting(x, hash, options);
    } else {
      getExpiring(x, hash, options);
    }
  }

  private static void getExpiring(Execution x, HashValue hash, FieldOptions options) {
    FieldExpiry expiry = new FieldExpiry(x, hash, options.atMs());
    for (int i = options.firstField(); i < options.firstField() + options.fields(); i++) {
      HashValue current = expiry.hash();
      current.reply(x.reply(), x.bytes(), x.offset(i), x.length(i));
      if (options.expiry() == FieldOptions.Expiry.AT
          && current.contains(x.bytes(), x.offset(i), x.length(i))) {
        expiry.expire(i);
      }
    }
    expiry.settle();
  }

  private static void getPersisting(Execution x, HashValue hash, FieldOptions options) {
    List<Integer> persisted = new ArrayList<>();
    for (int i = options.firstField(); i < options.firstField() + options.fields(); i++) {
      hash.reply(x.reply(), x.bytes(), x.offset(i), x.length(i));
      if (hash instanceof ExpiringHash expiring
          && expiring.persist(x.bytes(), x.offset(i), x.length(i))) {
        persisted.add(i);
      }
    }
    if (persisted.isEmpty()) {
      return;
    }
    x.putBack(KEY, hash);
    x.markChanged(persisted.size());
    persisted.forEach(x::addSubkey);
    x.notify(EventClass.HASH, "hpersist", KEY);
    Effects effects = x.effects().command(4 + persisted.size()).arg("HPERSIST").arg(x, KEY);
    effects.arg("FIELDS").arg(persisted.size());
    persisted.forEach(field -> effects.arg(x, field));
  }

  static void setEx(Execution x) {
    FieldOptions options = FieldOptions.of(x, true);
    HashValue hash = HashLookup.forWriteOrNew(x);
    if (!options.keyCondition().holds(hash.elements() > 0) || !hasFields(x, hash, options)) {
      x.reply().integer(0);
      return;
    }
    int end = options.firstField() + 2 * options.fields();
    hash.expectPairs(x, options.firstField(), end);
    boolean keeps = options.expiry() == FieldOptions.Expiry.KEEPTTL;
    for (int i = options.firstField(); i < end; i += 2) {
      set(x, hash, i, keeps);
    }
    FieldExpiry expiry = new FieldExpiry(x, hash, options.atMs());
    if (options.expiry() == FieldOptions.Expiry.AT) {
      for (int i = options.firstField(); i < end; i += 2) {
        expiry.expire(i);
      }
    }
    x.putBack(KEY, expiry.hash());
    x.markChanged(options.fields());
    for (int i = options.firstField(); i < end; i += 2) {
      x.addSubkey(i);
    }
    x.notify(EventClass.HASH, "hset", KEY);
    expiry.emitEvents();
    replicate(x, options, expiry);
    x.reply().integer(1);
  }

  private static void set(Execution x, HashValue hash, int field, boolean keepsTtl) {
    byte[] bytes = x.bytes();
    int at = x.offset(field);
    int valueAt = x.offset(field + 1);
    if (keepsTtl) {
      hash.setValue(x.limits(), bytes, at, x.length(field), bytes, valueAt, x.length(field + 1));
    } else {
      hash.set(x.limits(), bytes, at, x.length(field), bytes, valueAt, x.length(field + 1));
    }
  }

  /** Whether the FXX or FNX condition holds. */
  private static boolean hasFields(Execution x, HashValue hash, FieldOptions options) {
    if (options.presence() == FieldOptions.Presence.ANY) {
      return true;
    }
    boolean wanted = options.presence() == FieldOptions.Presence.FXX;
    for (int i = 0; i < options.fields(); i++) {
      int field = options.firstField() + 2 * i;
      if (hash.contains(x.bytes(), x.offset(field), x.length(field)) != wanted) {
        return false;
      }
    }
    return true;
  }

  private static void replicate(Execution x, FieldOptions options, FieldExpiry expiry) {
    int fields = options.fields();
    Effects effects = x.effects();
    boolean deleted = false;
    if (options.expiry() == FieldOptions.Expiry.AT && expiry.isInPast()) {
      deleted = true;
      effects.command(2 + fields).arg("HDEL").arg(x, KEY);
    } else if (options.expiry() == FieldOptions.Expiry.AT) {
      effects.command(6 + 2 * fields).arg("HSETEX").arg(x, KEY);
      effects.arg("PXAT").arg(options.atMs()).arg("FIELDS").arg(fields);
    } else if (options.expiry() == FieldOptions.Expiry.KEEPTTL
        && expiry.hash() instanceof ExpiringHash) {
      effects.command(5 + 2 * fields).arg("HSETEX").arg(x, KEY);
      effects.arg("KEEPTTL").arg("FIELDS").arg(fields);
    } else {
      // Use HSET, which servers without HSETEX also understand.
      effects.command(2 + 2 * fields).arg("HSET").arg(x, KEY);
    }
    for (int i = 0; i < 2 * fields; i += deleted ? 2 : 1) {
      effects.arg(x, options.firstField() + i);
    }
  }
}
