/**
 * Off-heap memory for large values, which are received, stored and sent without being copied
 * (zero-copy).
 *
 * <p>Start with {@link io.vedette.offheap.PagedBytes}, a reference-counted value. A {@link
 * io.vedette.offheap.PageBlock} holds several shorter values. {@link io.vedette.offheap.PageMemory}
 * is the process-wide pool, {@link io.vedette.offheap.BuddyAllocator} allocates its pages, and
 * {@link io.vedette.offheap.SystemMemory} obtains memory from the operating system.
 */
package io.vedette.offheap;
