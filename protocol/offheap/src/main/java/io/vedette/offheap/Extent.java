package io.vedette.offheap;

import java.nio.ByteBuffer;

/** Neighbouring pages that belong to one value. */
record Extent(int firstPage, int pages, ByteBuffer memory) {}
