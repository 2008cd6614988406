package io.vedette.sentinel.redis.core;

import io.vedette.runtime.logging.LogLevel;
import java.util.function.Predicate;

/**
 * The identity and startup settings of this sentinel process.
 *
 * @param id 40 hex digits, stable across restarts
 * @param port the port to announce to other sentinels, unless announce-port is set
 * @param password required from clients, and by default sent to other sentinels; empty if none
 * @param logLevel the initial log level
 * @param isProgram tests whether a path is an executable file
 */
public record LocalSentinel(
    String id, int port, String password, LogLevel logLevel, Predicate<String> isProgram) {}
