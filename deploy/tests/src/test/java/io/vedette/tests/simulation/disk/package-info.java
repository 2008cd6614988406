/**
 * An in-memory file system that simulates power loss. Start with {@link
 * io.vedette.tests.simulation.disk.SimDisk}.
 */
package io.vedette.tests.simulation.disk;
