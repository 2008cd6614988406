/**
 * Writes that a new master did not have, as nodes keep them in files: what they were, what the
 * database holds today in their place, and how they get back there.
 */
package io.vedette.cli.lostwrites;
