/**
 * Geospatial commands, built on sorted sets. A member's score is the 52-bit geohash of its position
 * ({@code GeoCell}), so nearby positions usually have similar scores. A search reads up to nine
 * score ranges and tests each position in them. Start with {@code GeoCommands}.
 */
package io.vedette.store.type.geo;
