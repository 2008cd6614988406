/** An in-memory file system that can lose power. */
package io.vedette.tests.simulation.disk;
