package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.workspace.ScanPage;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads ahead for a script that loops over a page of SCAN, SSCAN, HSCAN or ZSCAN. The page tells
 * which keys come next. {@link ReadAhead} would replay the whole script for each page, and starts
 * too late for a short one.
 */
final class ListedKeys {
  private static final Set<String> LISTINGS = Set.of("scan", "sscan", "hscan", "zscan");

  /** The most values that are copied for one page. A longer loop is left to {@link ReadAhead}. */
  private static final int MAX_FETCHED_KEYS = 32;

  /** Copies take memory until the transaction ends, so only the first pages are copied. */
  private static final int MAX_FETCHED_PAGES = 64;

  private final CommandDispatcher dispatcher;

  /** The commands for which the current page has been read ahead. */
  private final Set<CommandSpec> handled = new HashSet<>();

  private TransactionCommand listing;
  private byte[] page;
  private int fetchedPages;

  ListedKeys(CommandDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  static boolean isListing(TransactionCommand command, byte[] reply) {
    return reply[0] == '*' && LISTINGS.contains(command.spec().name());
  }

  void onListing(TransactionCommand command, byte[] reply) {
    listing = command;
    page = reply;
    handled.clear();
  }

  /** Called before the script waits for a reply. Returns whether it has queued actions. */
  boolean beforeWait(TransactionCommand command) {
    if (command.keys().size() != 1
        || command.spec().hasUndeclaredKeys()
        || command.spec() == listing.spec()
        || !handled.add(command.spec())) {
      return false;
    }
    return listing.spec().isForAllKeys()
        ? repeatOnLaterKeys(command, names())
        : fetchLaterKeys(command, names());
  }

  /** Returns the keys, members or fields of the page, without scores and values. */
  private List<String> names() {
    // NOVALUES and NOSCORES are the only options without an argument.
    boolean hasPairs =
        !listing.spec().isForAllKeys()
            && !listing.spec().name().equals("sscan")
            && listing.call().words().size() % 2 == 1;
    List<String> names = new ArrayList<>();
    RespArrayBuilder.Reader elements = RespArrayBuilder.Reader.of(ScanPage.elementsOf(page));
    for (int i = 0; elements.hasNextElement(); i++) {
      String element = elements.text();
      if (!hasPairs || i % 2 == 0) {
        names.add(element);
      }
    }
    return names;
  }

  /**
   * Predicts the same command for the rest of a page of keys, whose values may be too many to copy.
   */
  private boolean repeatOnLaterKeys(TransactionCommand command, List<String> keys) {
    String key = command.keys().getFirst();
    int position = keys.indexOf(key);
    // Each wrong write makes a participant rebuild all its private versions.
    boolean isRisky = command.spec().mayReplicate() && dispatcher.predictions.hasDiscardedEffects();
    if (position < 0 || command.spec().firstKey() != 1 || isRisky) {
      return false;
    }
    for (String next : keys.subList(position + 1, keys.size())) {
      List<byte[]> words = new ArrayList<>(command.call().words());
      words.set(1, RespArrayBuilder.bytes(next));
      dispatcher.tryPredict(
          new TransactionCommand(
              command.call().withArguments(words), command.spec(), List.of(next)));
    }
    return true;
  }

  /** If the command's key is built from an ID, copies its value and those for the later IDs. */
  private boolean fetchLaterKeys(TransactionCommand command, List<String> ids) {
    String key = command.keys().getFirst();
    String id =
        ids.stream().filter(key::contains).max(Comparator.comparingInt(String::length)).orElse("");
    if (id.isEmpty() || ids.size() > MAX_FETCHED_KEYS || ++fetchedPages > MAX_FETCHED_PAGES) {
      return false;
    }
    String prefix = key.substring(0, key.lastIndexOf(id));
    String suffix = key.substring(prefix.length() + id.length());
    for (String later : ids.subList(ids.indexOf(id), ids.size())) {
      String next = prefix + later + suffix;
      // The private version of a key with predictions may contain their effects.
      if (!dispatcher.predictions.keys().contains(next)
          && dispatcher.branches.of(dispatcher.steps.ownerOf(next))
              instanceof RemoteBranch branch) {
        dispatcher.values.request(branch, command.inDatabase(next));
      }
    }
    return true;
  }
}
