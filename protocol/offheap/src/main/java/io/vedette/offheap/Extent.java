package io.vedette.offheap;

import java.nio.ByteBuffer;

/**
 * A run of contiguous memory pages that belongs to one owner.
 *
 * @param wasTouched whether the pages may have been resident when they were allocated
 */
record Extent(int firstPage, int pages, ByteBuffer memory, boolean wasTouched) {}
