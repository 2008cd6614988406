/** The problems of a cluster, and the records of its state that sentinels and tools share. */
package io.vedette.protocol.health;
