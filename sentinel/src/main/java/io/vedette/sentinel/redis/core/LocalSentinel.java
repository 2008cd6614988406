package io.vedette.sentinel.redis.core;

import io.vedette.runtime.logging.LogLevel;
import java.util.function.Predicate;

/**
 * What a watch is told of its own process.
 *
 * @param id 40 hex digits, the same after every restart
 * @param port where it speaks the Sentinel API
 * @param password that its clients need, and by default the other sentinels'; empty if none
 * @param logLevel at the start
 * @param isProgram whether a path leads to something that can be run
 */
public record LocalSentinel(
    String id, int port, String password, LogLevel logLevel, Predicate<String> isProgram) {}
