package io.vedette.node.subsystem.diagnostics;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.event.EventSelection;
import java.util.List;

/** Parses {@code notify-keyspace-events}: one letter for each event class and channel type. */
public final class EventSelectionType implements DirectiveType<EventSelection> {
  @Override
  public EventSelection parse(List<String> arguments, EventSelection current)
      throws InvalidValueException {
    EventSelection selection = EventSelection.parse(arguments.getFirst());
    if (selection == null) {
      throw new InvalidValueException(
          "Invalid event class character. Use 'Ag$lshzxeKEtmdnocaSTIV'.");
    }
    return selection;
  }

  @Override
  public List<String> format(EventSelection value) {
    return List.of(value.letters());
  }
}
