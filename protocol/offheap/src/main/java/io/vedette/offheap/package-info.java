/**
 * Memory outside of the heap for long values: they are received into it, kept in it and sent from
 * it, without a copy between.
 */
package io.vedette.offheap;
