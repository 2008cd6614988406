package io.vedette.store.type.sort;

import io.vedette.auth.acl.Account;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.util.ArrayList;
import java.util.List;

/** The options of SORT. If an option other than GET is repeated, the last one applies. */
final class SortRequest {
  static final int KEY = 1;
  private static final int FIRST_OPTION = 2;

  private boolean descending;
  private boolean alphabetic;
  private boolean unsorted;
  private SortPattern by;
  private final List<SortPattern> gets = new ArrayList<>();
  private int target;
  private long skipped;
  private long maximum = -1;

  private SortRequest() {}

  /**
   * Reads the arguments.
   *
   * @param mayStore whether STORE is allowed
   */
  static SortRequest parse(Execution x, boolean mayStore) {
    SortRequest request = new SortRequest();
    int i = FIRST_OPTION;
    while (i < x.argumentCount()) {
      i += request.option(x, i, mayStore);
    }
    return request;
  }

  /** A pattern can read any key, so the user needs read permission for all keys. */
  private static void needAllKeys(Execution x, String option) {
    Account account = x.session().client().account();
    if (account != null
        && !account.user().isUnlimited()
        && !account.user().readsAllKeys(x.spec(), x.batch(), x.commandIndex(), x.session().db())) {
      throw new CommandError(
          "ERR " + option + " option of SORT denied due to insufficient ACL permissions.");
    }
  }

  /** Parses one option; returns the number of arguments consumed. */
  private int option(Execution x, int at, boolean mayStore) {
    int values = x.argumentCount() - at - 1;
    if (x.is(at, "ASC") || x.is(at, "DESC")) {
      descending = x.is(at, "DESC");
      return 1;
    } else if (x.is(at, "ALPHA")) {
      alphabetic = true;
      return 1;
    } else if (x.is(at, "LIMIT") && values >= 2) {
      skipped = x.integer(at + 1);
      maximum = x.integer(at + 2);
      return 3;
    } else if (x.is(at, "STORE") && mayStore && values >= 1) {
      target = at + 1;
      return 2;
    } else if (x.is(at, "BY") && values >= 1) {
      by = SortPattern.of(x.copy(at + 1));
      if (!by.isConstant()) {
        needAllKeys(x, "BY");
      }
      // A constant BY pattern disables sorting, even if another BY follows.
      unsorted |= by.isConstant();
      return 2;
    } else if (x.is(at, "GET") && values >= 1) {
      needAllKeys(x, "GET");
      gets.add(SortPattern.of(x.copy(at + 1)));
      return 2;
    }
    throw CommandError.SYNTAX;
  }

  /** Forces a lexicographic sort although no order was requested. */
  void forceLexicographicSort() {
    unsorted = false;
    alphabetic = true;
    by = null;
  }

  boolean isDescending() {
    return descending;
  }

  /** Whether texts are compared and not numbers. */
  boolean isAlphabetic() {
    return alphabetic;
  }

  /** Whether the elements stay in the order that they have. */
  boolean isUnsorted() {
    return unsorted;
  }

  /** Returns the BY pattern; null if the elements themselves are compared. */
  SortPattern by() {
    return by;
  }

  /** Returns the GET patterns; empty to return the elements themselves. */
  List<SortPattern> gets() {
    return gets;
  }

  /** Returns the argument index of the STORE destination; 0 without STORE. */
  int target() {
    return target;
  }

  /** Returns the start index of the LIMIT range, at most {@code size}. */
  int from(int size) {
    return Math.clamp(skipped, 0, size);
  }

  /** Returns the exclusive end index of the LIMIT range. */
  int until(int size) {
    return maximum < 0 ? size : (int) Math.min(size, from(size) + Math.min(maximum, size));
  }
}
