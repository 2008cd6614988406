/** The stream type. {@code StreamValue} combines entries, consumer groups and producers. */
package io.vedette.store.type.stream;
