/** The recent messages of idempotent producers. */
package io.vedette.store.type.stream.producer;
