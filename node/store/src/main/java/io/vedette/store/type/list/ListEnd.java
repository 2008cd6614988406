package io.vedette.store.type.list;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;

/** One of the two ends of a list. */
enum ListEnd {
  HEAD("LEFT", "LPOP", "LPUSH", "lpop", "lpush"),
  TAIL("RIGHT", "RPOP", "RPUSH", "rpop", "rpush");

  /** The keyword in commands: LEFT or RIGHT. */
  final String word;

  final String popCommand;
  final String pushCommand;

  /** The keyspace event for a pop. */
  final String popEvent;

  /** The keyspace event for a push. */
  final String pushEvent;

  ListEnd(String word, String popCommand, String pushCommand, String popEvent, String pushEvent) {
    this.word = word;
    this.popCommand = popCommand;
    this.pushCommand = pushCommand;
    this.popEvent = popEvent;
    this.pushEvent = pushEvent;
  }

  /** The end that an argument names. */
  static ListEnd of(Execution x, int argument) {
    if (x.is(argument, HEAD.word)) {
      return HEAD;
    }
    if (x.is(argument, TAIL.word)) {
      return TAIL;
    }
    throw CommandError.SYNTAX;
  }
}
