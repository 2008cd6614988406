package io.vedette.tests.simulation.cost;

/**
 * The cost of one run of a {@link UsagePattern}.
 *
 * @param roundTrips the time until the last reply, in round trips between the cluster's processes
 * @param messages those between proxies and nodes and among nodes, also after the last reply
 * @param fsyncs those of all nodes, also after the last reply
 */
record PatternCost(double roundTrips, long messages, long fsyncs) {}
