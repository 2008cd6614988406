package io.vedette.node.subsystem.replication.master;

import io.vedette.protocol.topology.SlotSet;
import java.util.Map;

/**
 * The contents of a snapshot for a consistent backup.
 *
 * @param slots the slots whose keys it holds; empty for all
 * @param fields its additional auxiliary RDB fields
 */
public record CutSnapshot(SlotSet slots, Map<String, String> fields) {}
