/**
 * Writes that a new master does not have: before its data replace the copy's, they go into a file,
 * for people to look at and to play back.
 */
package io.vedette.node.subsystem.lostwrites;
