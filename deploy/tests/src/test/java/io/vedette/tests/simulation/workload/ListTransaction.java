package io.vedette.tests.simulation.workload;

import java.util.List;
import java.util.Map;

/**
 * An operation that appends unique values to lists and reads whole lists.
 *
 * @param appends the value for each key
 * @param lengths the length that each append returned; empty unless the operation was executed
 * @param reads the content that each read returned; empty unless the operation was executed
 */
record ListTransaction(
    SimOperation operation,
    Map<String, String> appends,
    Map<String, Integer> lengths,
    Map<String, List<String>> reads) {}
