/**
 * What a copy does, for people who watch: SLOWLOG, LATENCY, MONITOR, counts, events of keys. To
 * read the clock costs a fast command a noticeable part of its time, so it is read where it
 * matters.
 */
package io.vedette.node.subsystem.diagnostics;
