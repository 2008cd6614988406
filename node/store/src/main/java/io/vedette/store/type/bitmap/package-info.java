/**
 * Bitmap commands, which treat a string as an array of bits. Bit 0 is the most significant bit of
 * the first byte. Start with {@code BitmapCommands}.
 *
 * <p>Bitmaps are stored as strings, so they have no encoding or digest of their own. Replies, error
 * texts and edge cases follow Redis 7.2.
 */
package io.vedette.store.type.bitmap;
