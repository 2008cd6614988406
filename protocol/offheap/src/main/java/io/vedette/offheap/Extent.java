package io.vedette.offheap;

import java.nio.ByteBuffer;

/** A run of contiguous memory pages that belongs to one value. */
record Extent(int firstPage, int pages, ByteBuffer memory) {}
