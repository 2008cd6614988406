/**
 * Inspects and replays lost writes: writes that the new master did not have after a failover, which
 * nodes save to files.
 *
 * <p>Start with {@link io.vedette.cli.lostwrites.LostWritesFile}. {@link
 * io.vedette.cli.lostwrites.LostWritesReport} compares the writes with the current data, and {@link
 * io.vedette.cli.lostwrites.LostWritesReplay} applies them again.
 */
package io.vedette.cli.lostwrites;
