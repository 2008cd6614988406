package io.vedette.node.stats;

import java.util.Locale;

/** The sections of INFO, in Redis's order. */
public enum InfoSection {
  SERVER("Server"),
  CLIENTS("Clients"),
  MEMORY("Memory"),
  PERSISTENCE("Persistence"),
  STATS("Stats"),
  REPLICATION("Replication"),
  CPU("CPU"),
  MODULES("Modules"),
  COMMANDSTATS("Commandstats"),
  ERRORSTATS("Errorstats"),
  LATENCYSTATS("Latencystats"),
  CLUSTER("Cluster"),
  KEYSPACE("Keyspace");

  private final String title;

  InfoSection(String title) {
    this.title = title;
  }

  /** What stands above it. */
  public String title() {
    return title;
  }

  /** What it is asked for by. */
  public String argumentName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether it is shown only when asked for by name, by {@code all} or {@code everything}. */
  public boolean isOnRequest() {
    return this == COMMANDSTATS || this == LATENCYSTATS;
  }
}
