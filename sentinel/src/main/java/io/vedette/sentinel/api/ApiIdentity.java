package io.vedette.sentinel.api;

import io.vedette.protocol.topology.Endpoint;
import java.util.Map;

/**
 * The identity and startup settings that a sentinel reports through its API.
 *
 * @param id 40 hex digits
 * @param database name of the database; used as a master name, it resolves to a proxy
 * @param password the API password, one char per byte; empty if none is required
 * @param settings directives and their values, as SENTINEL CONFIG GET shows them
 */
public record ApiIdentity(
    String name,
    String id,
    String database,
    Endpoint api,
    Endpoint control,
    long pid,
    String password,
    int maxClients,
    Map<String, String> settings) {
  public ApiIdentity {
    settings = Map.copyOf(settings);
  }
}
