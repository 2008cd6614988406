package io.vedette.node.proxy.config;

import java.util.Optional;

/** Identifies the directives of nodes that CONFIG SET stores for the whole database. */
@FunctionalInterface
public interface DatabaseDirectives {
  /** Returns the canonical name of a database-wide directive; empty for any other name. */
  Optional<String> nameOf(String nameOrAlias);
}
